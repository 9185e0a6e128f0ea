@import dev.trimtab.console.action.Action
@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.NamePage
@import dev.trimtab.console.page.Visit
@param Visit v
@param NamePage page
!{var name = page.name();}
!{String plain = Words.name(name.name());}
<h1>${plain}</h1>
<p class="hint">${Words.names(name.hosts())} · mode ${name.automation()} · TTL ${name.ttlSeconds()} s</p>
<section id="state" class="card edge first ${name.errorsBp().orElse(0) > 0 ? "bad" : "quiet"}">
  <p class="lead">${v.say(page.sentence())}</p>
  <h2 class="small">Next</h2>
  <ul id="steps" class="plain">
    @for(var step : page.steps())
      <li>@if(step.at().isPresent())${step.sentence()}: @template.part.countdown(v, step.at().get())@else${v.say(step.sentence())}@endif</li>
    @else
      <li>No change is planned.</li>
    @endfor
  </ul>
  @if(page.waitingPlan().isPresent())
    <p>@template.part.button(v, "Approve the plan…", Action.APPROVE.review().with("name", plain).with("digest", page.waitingPlan().get()), "main")</p>
  @endif
</section>
<p id="actions" class="buttons">
  @template.part.button(v, "Drain…", Action.DRAIN.form().with("names", plain))
  @template.part.button(v, "Pin…", Action.PIN.form().with("name", plain))
  @template.part.button(v, "Freeze…", Action.FREEZE.form().with("name", plain))
  @template.part.button(v, "Weights…", Action.WEIGHTS.form().with("name", plain), "", Action.WEIGHTS.permission())
  <a class="button" href="${Link.to("drills").with("name", plain).url()}">Drills</a>
  <a class="button" href="${Link.to("timeline").with("name", plain).url()}">Timeline</a>
</p>
<section id="shares">
  <div class="heading">
    <h2>Shares and health</h2>
    <nav class="choices" aria-label="Time of the plots">
      @for(String span : NamePage.SPANS)
        <a href="${Link.to("name").with("name", plain).with("span", span).url()}#shares" aria-current="${span.equals(page.span()) ? "true" : null}">${span}</a>
      @endfor
    </nav>
  </div>
  @if(page.history().refusal().isPresent())@template.part.unavailable(v, page.history().refusal().get())
  @elseif(!page.history().get().sentence().isEmpty())<p class="hint">${v.say(page.history().get().sentence())}</p>
  @endif
  <div id="targets" class="grid">
    @for(var region : name.regions())
      @for(var target : region.targets())
        !{String id = region.region() + "-" + target.cdn();}
        <article id="target-${id}" class="card">
          <h3>${target.cdn()}@if(name.regions().size() > 1) in ${region.region()}@endif @template.part.state(target.state())</h3>
          <p>Answered <strong>${Words.percent(target.heldBp())}</strong> · wanted ${Words.percent(target.wantedBp())} · configured ${Words.percent(target.configuredBp())}</p>
          <p class="hint">${v.say(target.reason())}</p>
          !{var plot = page.plot(region.region(), target.cdn());}
          @if(plot.isPresent())@template.part.plot(v, plot.get(), id)@endif
        </article>
      @endfor
    @endfor
  </div>
  <p class="hint">In the row “health”, a thin line is healthy, a low bar degraded or unknown, and a high bar unhealthy.</p>
</section>
<section id="probes">
  <div class="heading">
    <h2>Newest failed probes</h2>
    @template.part.button(v, "Probe now…", Action.PROBE.review().with("name", plain))
  </div>
  @if(page.evidence().refusal().isPresent())
    @template.part.unavailable(v, page.evidence().refusal().get())
  @else
    @if(page.failedProbes().isEmpty())<p>No agent has sent a failed probe.</p>@else @template.part.probes(v, page.failedProbes())@endif
    @if(!page.passedProbes().isEmpty())
      <details id="passed"><summary>Probes that passed</summary>@template.part.probes(v, page.passedProbes())</details>
    @endif
  @endif
</section>
<section id="why">
  <h2>Why</h2>
  @if(page.explanation().refusal().isPresent())
    @template.part.unavailable(v, page.explanation().refusal().get())
  @else
    <ul class="card plain spaced">@for(String line : page.explanation().get().text())<li>${v.say(line)}</li>@endfor</ul>
  @endif
</section>
<section id="deliveries">
  <h2>At the DNS providers</h2>
  <div class="grid">
    @for(var delivery : name.deliveries())
      <article class="card">
        <h3>${delivery.provider()} <span class="state ${Words.tone(delivery.state())}">${Words.delivery(delivery)}</span></h3>
        @if(!delivery.held().isEmpty())<p>It answers ${Words.shares(delivery.held())}.</p>
        @endif
        @if(!delivery.trouble().isEmpty())<p>${v.say(delivery.trouble())}</p>@endif
        @if(delivery.acceptedAt().isPresent())<p>Last write accepted at ${v.time(delivery.acceptedAt().get())}.</p>@endif
        @if(delivery.verification().isPresent())<p class="hint">${v.say(delivery.verification().get().detail())}</p>@endif
      </article>
    @else
      <p>Nothing was written yet.</p>
    @endfor
  </div>
</section>
