@import dev.trimtab.console.page.FormPage
@import dev.trimtab.console.page.Visit
@param Visit v
@param FormPage page
<div class="narrow">
  <h1>${page.form().title()}</h1>
  @if(!page.refusal().isEmpty())<p id="refusal" class="note bad" role="alert">${v.say(page.refusalWithLabels())}</p>@endif
  @if(page.form().fields().isEmpty())
    <p><a class="button" href="${page.action().page(page.input()).url()}">Back</a></p>
  @else
    <form class="card" action="review">
      <p>${page.form().explanation()}</p>
      @template.part.hidden(page.hidden())
      @for(var field : page.usual())@template.part.field(field, page.value(field))@endfor
      @if(!page.rare().isEmpty())
        <details open="${page.rare().stream().anyMatch(field -> page.input().has(field.name()))}">
          <summary>More options</summary>
          @for(var field : page.rare())@template.part.field(field, page.value(field))@endfor
        </details>
      @endif
      <p class="buttons">
        <button class="main">Show what would change</button>
        <a class="button" href="${page.action().page(page.input()).url()}">Cancel</a>
      </p>
    </form>
  @endif
</div>
