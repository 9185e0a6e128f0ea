@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.Visit
@param Visit v
<h1>Agents and providers</h1>
@if(v.overview().refusal().isPresent())
  @template.part.unavailable(v, v.overview().refusal().get())
@else
  !{var overview = v.overview().get();}
  <section id="vantages">
    <h2>Agents</h2>
    <div class="grid">
      @for(var vantage : overview.vantages())
        !{String tone = vantage.muted().isPresent() ? "warn" : vantage.fresh() ? "good" : "bad";}
        <article id="vantage-${vantage.vantage()}" class="card edge ${tone}">
          <h3>${vantage.vantage()} <span class="state ${tone}">${vantage.muted().isPresent() ? "muted" : vantage.fresh() ? "reports" : "silent"}</span></h3>
          @if(vantage.muted().isPresent())<p>Since ${v.time(vantage.muted().get().since())}: ${v.say(vantage.muted().get().reason())}</p>@endif
          <dl>
            <dt>Network</dt><dd>${vantage.network()}, region ${vantage.region()}</dd>
            <dt>Last report</dt><dd>${vantage.reportAgeMs().map(ms -> Words.seconds(ms / 1000.0) + " ago").orElse("none")}</dd>
            @if(vantage.disagreement().isPresent())<dt>Disagrees</dt><dd>in ${Words.percent((int) Math.round(vantage.disagreement().get() * 10_000))} of its votes</dd>@endif
            @if(vantage.clockAheadMs().isPresent())<dt>Clock</dt><dd>${Math.abs(vantage.clockAheadMs().get())} ms ${vantage.clockAheadMs().get() < 0 ? "behind" : "ahead"}</dd>@endif
            @for(var refused : vantage.refused().entrySet())<dt>Refused</dt><dd>${refused.getValue()} reports: ${Words.plain(refused.getKey())}</dd>@endfor
          </dl>
        </article>
      @else
        <p>No agent is configured.</p>
      @endfor
    </div>
  </section>
  <section id="providers">
    <h2>DNS providers</h2>
    <div class="grid">
      @for(var provider : overview.providers())
        !{var writes = overview.levers().stream().filter(one -> one.provider().equals(provider.provider())).findFirst();}
        <article id="provider-${provider.provider()}" class="card edge ${Words.tone(writes.map(one -> one.state()).orElse(""))}">
          <h3>${provider.provider()}</h3>
          <p class="hint">${provider.type()}, zone ${Words.name(provider.zone())}</p>
          @if(writes.isPresent())
            !{String state = writes.get().state();}
            <p><span class="state ${Words.tone(state)}">Test writes ${state.equals("works") ? "work" : state.equals("lost") ? "fail" : "have proven nothing yet"}</span></p>
            <ul class="plain">
              @for(var write : writes.get().trials())
                <li>${v.time(write.at())}: ${write.accepted() ? "accepted" : "failed: " + v.say(write.answer())}</li>
              @endfor
            </ul>
          @else
            <p>No test writes.</p>
          @endif
        </article>
      @endfor
    </div>
  </section>
  <section id="controllers">
    <h2>Controllers</h2>
    <dl class="card"><dt>Leader</dt><dd>${v.say(overview.leader().sentence())}</dd><dt>Store</dt><dd>${overview.store().kind()}, ${overview.store().reachable() ? "available." : "unavailable."} ${v.say(overview.store().sentence())}</dd></dl>
  </section>
@endif
