@import dev.trimtab.console.action.Action
@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.DrillPage
@import dev.trimtab.console.page.Visit
@param Visit v
@param DrillPage page
!{var run = page.run();}
<h1>${Words.drill(run.drill())}</h1>
<p class="hint">By ${run.actor()} at ${v.time(run.requestedAt())}: ${v.say(run.reason())}</p>
<p id="controls" class="buttons">
  @if(page.controllable())
    @template.part.button(v, "Abort…", Action.ABORT_DRILL.review().with("id", run.id()), "danger")
    @if(run.stage().equals("awaiting-approval"))
      @template.part.button(v, "Approve…", Action.APPROVE_DRILL.review().with("id", run.id()).with("plan", run.approval().orElseThrow().plan()), "main")
    @elseif(run.drill().kind().equals("access"))
      @template.part.button(v, "Check in…", Action.CHECK_IN.review().with("id", run.id()), "main")
    @elseif(run.pausedUntil().isPresent())
      @template.part.button(v, "Resume…", Action.RESUME_DRILL.review().with("id", run.id()))
    @elseif(page.movesUsers())
      @template.part.button(v, "Pause…", Action.PAUSE_DRILL.form().with("id", run.id()))
    @endif
  @endif
  <a class="button ${run.ended() ? "main" : ""}" href="${Link.to("report").with("id", run.id()).url()}">Report</a>
  <a class="button" href="${Link.to("report").with("id", run.id()).with("json", "yes").url()}">JSON</a>
</p>
<section id="progress" class="card edge first ${Words.tone(Words.state(run))}">
  <h2>@template.part.state(Words.state(run))</h2>
  @if(run.ending().isPresent())<p>${v.say(run.ending().get().because())}</p>@endif
  @if(run.pausedUntil().isPresent())<p>The pause ends @template.part.countdown(v, run.pausedUntil().get())</p>@endif
  @if(page.movesUsers())
    @if(page.controllable())
      <ol class="stages">@for(String stage : DrillPage.STAGES)<li aria-current="${stage.equals(run.stage()) ? "step" : null}">${stage}</li>@endfor</ol>
    @endif
    @for(var region : run.before().entrySet())
      <p>@if(run.before().size() > 1)${region.getKey()}: @endif From ${Words.shares(region.getValue())}
        to ${Words.shares(run.during().getOrDefault(region.getKey(), region.getValue()))}, and back.</p>
    @endfor
  @endif
</section>
<div id="details" class="grid">
  <section id="objectives">
    <h2>Objectives</h2>
    <ul class="card plain spaced">
      @for(var objective : run.objectives())
        <li>${objective.what()}
          <span class="meta">@template.part.state(objective.result())
            ${objective.seconds().map(time -> Words.seconds(time) + ", ").orElse("")}limit ${Words.seconds(objective.limitSeconds())}</span></li>
      @endfor
      @for(var figure : run.figures())<li>${figure.what()}<span class="meta">${figure.value()}</span></li>@endfor
    </ul>
  </section>
  <section id="story">
    <h2>So far</h2>
    <ol class="card plain spaced" reversed>
      @for(var entry : run.timeline().reversed())<li><span class="meta">${v.time(entry.at())}</span>${v.say(entry.sentence())}</li>@endfor
    </ol>
  </section>
</div>
@if(run.ended())
  <section id="findings">
    <div class="heading"><h2>Findings</h2>@template.part.button(v, "Add a finding…", Action.ADD_FINDING.form().with("id", run.id()))</div>
    <ul class="card plain spaced">
      @for(var finding : run.findings())
        <li>@template.part.state(finding.state()) ${Words.finding(finding)}
          @if(!finding.state().equals("closed"))
            <span class="buttons">
              @template.part.button(v, "Assign…", Action.ADD_FINDING.form().with("id", run.id()).with("finding", finding.id()))
              @template.part.button(v, "Close…", Action.CLOSE_FINDING.form().with("id", run.id()).with("finding", finding.id()))
            </span>
          @endif
        </li>
      @else
        <li>None.</li>
      @endfor
    </ul>
  </section>
@endif
