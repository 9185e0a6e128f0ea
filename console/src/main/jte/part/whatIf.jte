@import dev.trimtab.console.action.Action
@import dev.trimtab.console.api.Answers
@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.Visit
@param Visit v
@param Answers.CdnFailure cdn
<article id="if-${cdn.cdn()}" class="card edge ${cdn.obstacles().isEmpty() ? "good" : "warn"}">
  <h3>If ${cdn.cdn()} failed <span class="hint">for ${Words.count(cdn.namesInAll())} ${cdn.namesInAll() == 1 ? "name" : "names"}</span></h3>
  <dl>
    <dt>Users go to</dt>
    !{int staying = 10_000 - cdn.destinations().stream().mapToInt(to -> to.shareBp()).sum();}
    <dd>
      @for(var to : cdn.destinations())<span class="item">${to.cdn()} ${Words.percent(to.shareBp())}</span> @endfor
      @if(staying > 0)<strong class="item">${Words.percent(staying)} stay on ${cdn.cdn()}</strong>@endif
    </dd>
    @if(cdn.seconds().isPresent())<dt>How soon</dt><dd>in about ${Words.seconds(cdn.seconds().get())}</dd>@endif
    <dt>In the way</dt>
    <dd>@for(String obstacle : cdn.obstacles())<p><span class="state warn">${v.say(obstacle)}</span></p>@else<span class="state good">nothing</span>@endfor</dd>
    <dt>Practised</dt>
    <dd>
      @if(cdn.lastDrill().isPresent())
        !{var last = cdn.lastDrill().get();}
        <a href="${Link.to("drill").with("id", last.id()).url()}">${v.time(last.at())}, ${last.kind()}</a>
      @else
        never
      @endif
    </dd>
  </dl>
  <div class="buttons">
    @template.part.button(v, "Drain " + cdn.cdn() + "…", Action.DRAIN.form().with("cdn", cdn.cdn()))
    <a class="button" href="${Link.to("drills").with("cdn", cdn.cdn()).url()}#start">Practise</a>
  </div>
</article>
