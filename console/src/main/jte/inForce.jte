@import dev.trimtab.console.action.Action
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.InForcePage
@import dev.trimtab.console.page.Visit
@param Visit v
@param InForcePage page
<div id="title" class="heading">
  <h1>In force</h1>
  <div class="buttons">
    @template.part.button(v, "Drain a CDN…", Action.DRAIN.form())
    @template.part.button(v, "Freeze…", Action.FREEZE.form())
  </div>
</div>
@if(page.refusal().isPresent())@template.part.unavailable(v, page.refusal().get())@endif
!{var active = page.active();}
<section id="active" class="grid" aria-label="Drains, pins and freezes">
  @for(var it : active.stream().limit(InForcePage.SHOWN_MAX).toList())
    <article id="${it.id()}" class="card edge warn">
      <h2 class="small">${Words.intervention(it)}</h2>
      <dl>
        <dt>Reason</dt><dd>${v.say(it.reason())}</dd>
        <dt>Owner</dt><dd>${it.actor()}, since ${v.time(it.since())}</dd>
        <dt>Ends</dt><dd>@if(Words.released(it))when a person ends it @else @template.part.countdown(v, it.until())@endif</dd>
        @if(!it.overrideRules().isEmpty())<dt>Overrides</dt><dd>${String.join(", ", it.overrideRules())}</dd>@endif
      </dl>
      @if(it.state().equals("waiting-for-leader"))<p class="note warn">This controller does not lead, so it cannot confirm that this has taken effect.</p>@endif
      @if(it.durable().equals("local"))<p class="note warn">Only one controller's disk has it, until the store is available again.</p>@endif
      <div class="buttons">
        @template.part.button(v, "End…", Action.END.review().with("kind", it.kind()).with("id", it.id()))
        @if(!Words.released(it))@template.part.button(v, "Extend…", Action.EXTEND.form().with("kind", it.kind()).with("id", it.id()))@endif
      </div>
    </article>
  @else
    @if(page.refusal().isEmpty())<p class="card">No drain, pin or freeze is in force. To pin a name, open it from <a href="./#names">Now</a>.</p>@endif
  @endfor
</section>
@if(active.size() > InForcePage.SHOWN_MAX || v.input().has("name"))
  <form id="find" class="inline" action="in-force">
    <label for="name">${active.size()} in all. Only those of this name:</label>
    <input id="name" name="name" value="${v.input().text("name")}" autocapitalize="none" spellcheck="false">
    <button>Show</button>
  </form>
@endif
@if(!page.ended().isEmpty())
  <section id="ended">
    <h2>Ended lately</h2>
    <ul class="card plain spaced">
      @for(var it : page.ended())
        <li>${Words.intervention(it)}<span class="below hint">By ${it.actor()}, until ${v.time(it.until())}: ${v.say(it.reason())}</span></li>
      @endfor
    </ul>
  </section>
@endif
