@import dev.trimtab.console.action.Action
@import dev.trimtab.console.action.Forms
@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.DrillsPage
@import dev.trimtab.console.page.Visit
@import dev.trimtab.operations.drill.Drill
@param Visit v
@param DrillsPage page
<h1>Drills@if(v.input().has("name")) of ${v.input().text("name")}@endif</h1>
<section id="runs">
  <h2>Runs and real failovers</h2>
  @if(page.runs().refusal().isPresent())
    @template.part.unavailable(v, page.runs().refusal().get())
  @else
    <ul class="card plain spaced">
      @for(var run : page.runs().get().items())
        <li id="${run.id()}">
          <a href="${Link.to("drill").with("id", run.id()).url()}">${Words.drill(run.drill())}</a>
          <span class="meta">@template.part.state(Words.state(run)) ${v.time(run.requestedAt())}, ${run.actor()}</span>
        </li>
      @else
        <li>No drill has run yet.</li>
      @endfor
    </ul>
    @if(page.runs().get().next().isPresent())
      <p><a class="button" href="${v.input().without("cursor").at("drills").with("cursor", page.runs().get().next().get()).url()}">Older runs</a></p>
    @endif
  @endif
</section>
<section id="start">
  <h2>Start a drill</h2>
  <div class="grid">
    @for(var kind : Drill.Kind.values())
      @if(kind != Drill.Kind.REAL_FAILOVER)
        !{String name = kind == Drill.Kind.FULL_FAILOVER ? "" : v.input().text("name");}
        <div class="card side">
          @template.part.button(v, kind.word() + "…", Action.DRILL.form().with("kind", kind.word()).with("name", name).with("cdn", v.input().text("cdn")))
          <p>${Forms.purpose(kind)}</p>
        </div>
      @endif
    @endfor
  </div>
</section>
<section id="coverage">
  <h2>Last passed</h2>
  @if(page.coverage().refusal().isPresent())
    @template.part.unavailable(v, page.coverage().refusal().get())
  @else
    <ul class="card plain spaced">
      @for(var name : page.coverage().get().items())
        <li>@template.part.nameLink(name.name())
          @for(var kind : name.kinds().stream().filter(one -> one.lastPassedAt().isPresent() || one.nextAt().isPresent() || one.overdue()).toList())
            <span class="below">${kind.kind()}:
              @if(kind.lastPassedAt().isPresent())${v.time(kind.lastPassedAt().get())}@else never@endif
              @if(kind.nextAt().isPresent())· next ${v.time(kind.nextAt().get())}@endif
              @if(kind.overdue())<span class="state warn">overdue</span>@endif
            </span>
          @else
            <span class="below hint">No drill has passed, and none is scheduled.</span>
          @endfor
        </li>
      @endfor
    </ul>
    @if(page.coverage().get().next().isPresent())
      <p><a class="button" href="${v.input().without("coverage").at("drills").with("coverage", page.coverage().get().next().get()).url()}#coverage">Next names</a></p>
    @endif
  @endif
</section>
