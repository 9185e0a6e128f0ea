@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.Plot
@import dev.trimtab.console.page.Visit
@param Visit v
@param Plot plot
@param String id
<div class="plot" aria-hidden="true">
  <span>100&nbsp;%</span>
  <svg class="share" viewBox="0 0 ${Plot.WIDTH} 100" preserveAspectRatio="none">
    <path class="lines" d="M0 0H${Plot.WIDTH}M0 50H${Plot.WIDTH}M0 100H${Plot.WIDTH}"/>
    <path class="area" d="${plot.area()}"/>
    <path class="line" d="${plot.line()}"/>
  </svg>
  <span>health</span>
  <svg class="health" viewBox="0 0 ${Plot.WIDTH} 10" preserveAspectRatio="none">
    @for(var period : plot.health())
      <rect class="${Words.tone(period.state())}" x="${period.x()}" width="${period.width()}"><title>${Words.plain(period.state())}</title></rect>
    @endfor
  </svg>
  <span></span>
  <p><span>${v.time(plot.from())}</span><span>now</span></p>
</div>
<details id="changes-${id}">
  <summary>The plot as a list</summary>
  <ul class="plain">@for(var change : plot.changes())<li>${v.time(change.at())}: ${change.sentence()}</li>@endfor</ul>
</details>
