@import dev.trimtab.console.action.Action
@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.NowPage
@import dev.trimtab.console.page.Visit
@param Visit v
@param NowPage page
<h1 class="unseen">Now</h1>
<section id="problems" aria-label="Problems">
  @if(v.overview().refusal().isPresent())
    @template.part.unavailable(v, v.overview().refusal().get())
  @elseif(page.problems().isEmpty())
    !{var overview = v.overview().get();}
    <article id="quiet" class="card edge first ${Words.tone(overview.level())}">
      <p class="meta">@template.part.state(overview.level())</p>
      <h2>${v.say(overview.sentence())}</h2>
    </article>
  @else
    @template.part.problem(v, page, page.problems().getFirst())
    <div id="others" class="grid">
      @for(var problem : page.problems().stream().skip(1).limit(NowPage.PROBLEMS_MAX).toList())
        @template.part.problem(v, page, problem)
      @endfor
    </div>
    @if(page.problems().size() > NowPage.PROBLEMS_MAX + 1)
      <p><a href="handover">All ${page.problems().size()} problems</a></p>
    @endif
  @endif
  @if(v.known().isPresent())
    @for(var flaw : v.known().get().probeFlaws())
      <p class="note warn">Probe ${flaw.probe()} cannot work: it ${v.say(flaw.sentence())}</p>
    @endfor
    !{var notReady = page.notReady(v.known().get());}
    @if(!notReady.isEmpty())
      <article id="not-ready" class="card edge warn">
        <h3>Not ready to take users</h3>
        @for(var target : notReady.stream().limit(NowPage.PROBLEMS_MAX).toList())
          <p>${v.say(target.sentence())} <span class="below hint">${Words.names(target.names(), target.namesInAll())}</span></p>
        @endfor
      </article>
    @endif
  @endif
</section>
@if(page.whatIf().isPresent())
  <section id="what-if">
    <h2>What if a CDN failed this minute?</h2>
    @if(page.whatIf().get().refusal().isPresent())
      @template.part.unavailable(v, page.whatIf().get().refusal().get())
    @else
      !{var forecast = page.whatIf().get().get();}
      <div class="grid">@for(var cdn : forecast.items())@template.part.whatIf(v, cdn)@endfor</div>
      <p class="hint">${v.say(forecast.sentence())} Calculated for ${v.time(forecast.asOf())}.</p>
    @endif
  </section>
@endif
<section id="names">
  <div class="heading">
    <h2>Names</h2>
    <div class="buttons">
      @template.part.button(v, "Drain a CDN…", Action.DRAIN.form())
      @template.part.button(v, "Freeze…", Action.FREEZE.form())
    </div>
  </div>
  <form id="find" class="inline" action="./#names" role="search">
    <label class="unseen" for="search">Part of a name</label>
    <input id="search" name="search" type="search" value="${v.input().text("search")}" placeholder="Part of a name" autocapitalize="none" spellcheck="false">
    <button>Search</button>
  </form>
  @if(page.names().refusal().isPresent())
    @template.part.unavailable(v, page.names().refusal().get())
  @else
    !{var names = page.names().get();}
    <div id="list" class="grid">
      @for(var name : names.items())
        <article id="name-${name.name()}" class="card">
          <h3>@template.part.nameLink(name.name())@if(!name.automation().equals("auto")) <span class="tag">${name.automation()}</span>@endif</h3>
          @template.part.shares(name)
        </article>
      @endfor
    </div>
    <p id="paging" class="buttons">
      <span class="hint">${names.items().size()} of ${Words.count(names.matching().orElse(names.items().size()))}, the most urgent first</span>
      @if(v.input().has("cursor"))<a class="button" href="${v.input().without("cursor").at("./").url()}#names">First names</a>@endif
      @if(names.next().isPresent())<a class="button" href="${v.input().without("cursor").at("./").with("cursor", names.next().get()).url()}#names">Next names</a>@endif
    </p>
  @endif
</section>
