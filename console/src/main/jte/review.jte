@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.ReviewPage
@import dev.trimtab.console.page.Visit
@param Visit v
@param ReviewPage page
!{var effect = page.effect();}
!{var input = page.entered().input();}
<div class="narrow">
  <p class="meta"><span class="tag">dry run</span>@if(page.refusal().isEmpty()) Nothing has changed yet.@endif</p>
  <h1>${effect.question()}</h1>
  @if(!page.refusal().isEmpty())<p id="refusal" class="note bad" role="alert">${v.say(page.refusal())}</p>@endif
  @for(String objection : effect.objections())<p class="note bad"><span class="state bad">Refused</span> ${v.say(objection)}</p>@endfor
  @for(String warning : effect.warnings())<p class="note warn"><span class="state warn">Warning</span> ${v.say(warning)}</p>@endfor
  @for(var move : effect.listedMoves())
    <div class="card">
      <table class="shares">
        <caption>${Words.names(move.names())}@if(!move.region().equals("default")) in ${move.region()}@endif</caption>
        <thead><tr><th scope="col">CDN</th><th scope="col">Now</th><th scope="col">Then</th></tr></thead>
        <tbody>
          @for(String cdn : move.cdns())
            <tr><th scope="row">${cdn}</th><td>${Words.percent(move.from().getOrDefault(cdn, 0))}</td><td><strong>${Words.percent(move.to().getOrDefault(cdn, 0))}</strong></td></tr>
          @endfor
        </tbody>
      </table>
      @if(!move.note().isEmpty())<p class="note warn">${v.say(move.note())}</p>@endif
    </div>
  @endfor
  @if(effect.moves().size() > effect.listedMoves().size())<p>And ${effect.moves().size() - effect.listedMoves().size()} other changes.</p>@endif
  @for(String fact : effect.facts())<p>${v.say(fact)}</p>@endfor
  <ul class="plain hint">@for(String setting : page.settings())<li>${v.say(setting)}</li>@endfor</ul>
  <form method="post" action="confirm" class="buttons">
    @template.part.hidden(input)
    <input type="hidden" name="formKey" value="${v.formKey()}">
    <input type="hidden" name="once" value="${page.once()}">
    <input type="hidden" name="reviewed" value="${effect.digest()}">
    @if(effect.objections().isEmpty())<button id="confirm" class="main">${page.action().verb()}</button>@endif
    @if(!page.entered().form().fields().isEmpty())<a class="button" href="${input.at("form").url()}">Edit</a>@endif
    <a class="button" href="${page.action().page(input).url()}">Cancel</a>
  </form>
</div>
