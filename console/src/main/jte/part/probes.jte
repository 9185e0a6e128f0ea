@import dev.trimtab.console.api.Answers
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.Visit
@import dev.trimtab.core.event.PrintableText
@import java.util.List
@import java.util.Map
@param Visit v
@param Map<String, List<Answers.Evidence>> probes
<div class="grid">
  @for(var vantage : probes.entrySet())
    <article class="card">
      <h3>From ${vantage.getKey()}</h3>
      @for(var probe : vantage.getValue())
        <details id="probe-${probe.outcome()}-${probe.vantage()}-${probe.cdn()}">
          <summary>@template.part.state(probe.outcome()) ${probe.cdn()} at ${v.time(probe.at())}: ${PrintableText.line(probe.detail())}</summary>
          <dl>
            <dt>Request</dt>
            <dd>probe ${probe.probe()} for ${Words.name(probe.host())}@if(!probe.address().isEmpty()) at ${probe.address()}@endif ${probe.protocol()}</dd>
            !{var time = probe.phases();}
            @if(time.totalMicros() > 0)
              <dt>Time</dt>
              <dd>${time.totalMicros() / 1000} ms: DNS ${time.dnsMicros() / 1000}, connection ${time.connectMicros() / 1000},
                TLS ${time.tlsMicros() / 1000}, first byte ${time.firstByteMicros() / 1000}</dd>
            @endif
            @if(!probe.certificates().isEmpty())
              !{var certificate = probe.certificates().getFirst();}
              <dt>Certificate</dt>
              <dd>${PrintableText.line(certificate.subject())} for ${PrintableText.line(Words.names(certificate.names()))},
                from ${PrintableText.line(certificate.issuer())}, valid until ${v.time(certificate.notAfter())}</dd>
            @endif
            @for(String note : probe.notes())<dt>Note</dt><dd>${v.say(note)}</dd>@endfor
          </dl>
          @if(!probe.headers().isEmpty())
            <h4>Headers</h4>
            <ul class="plain code">@for(var header : probe.headers().entrySet())<li>${PrintableText.line(header.getKey() + ": " + header.getValue())}</li>@endfor</ul>
          @endif
          @if(!probe.body().isEmpty())<h4>Start of the page</h4><pre>${PrintableText.text(probe.body())}</pre>@endif
        </details>
      @endfor
    </article>
  @endfor
</div>
