@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.DrillPage
@import dev.trimtab.console.page.DrillsPage
@import dev.trimtab.console.page.FormPage
@import dev.trimtab.console.page.Frame
@import dev.trimtab.console.page.HandoverPage
@import dev.trimtab.console.page.InForcePage
@import dev.trimtab.console.page.NamePage
@import dev.trimtab.console.page.NowPage
@import dev.trimtab.console.page.ReviewPage
@import dev.trimtab.console.page.TimelinePage
@import dev.trimtab.console.page.AgentsPage
@param Frame model
@param String version
!{var v = model.visit();}
!{var page = model.page();}
@template.part.document(title = (model.level().equals("alarm") ? "Alarm · " : "") + page.title(), version = version, body = @`
  <a class="skip" href="#page">Skip to the content</a>
  <header>
    <div class="bar">
      <a class="brand" href="./">Trimtab</a>
      <p class="freshness"><span id="freshness">As of ${v.time(model.asOf())}</span>
        @if(page.live())<button type="button" id="pause" hidden>Pause</button>@endif
      </p>
      <nav aria-label="Pages">
        @for(var tab : Frame.TABS)
          <a href="${tab.getKey()}" aria-current="${tab.getKey().equals(page.tab()) ? "page" : null}">${tab.getValue()}</a>
        @endfor
      </nav>
    </div>
    <p id="old" class="old" role="alert" hidden></p>
    <p id="announcement" class="unseen" role="status"></p>
  </header>
  <main id="page" class="${model.old().isPresent() ? "stale" : null}" tabindex="-1" data-live="${page.live() ? "yes" : null}"
        data-now="${v.now().toString()}" data-as-of="${model.asOf().toString()}" data-headline="${model.headline()}">
    @if(model.old().isPresent())<p id="stopped" class="old">${model.old().get()}</p>@endif
    <%-- Always one line, so that no button moves under a finger. --%>
    @if(page.live() && model.done().isPresent())
      <p id="done" class="note good" role="status">${model.done().get()}</p>
    @elseif(page.live() && !(page instanceof NowPage))
      <a id="headline" class="note ${Words.tone(model.level())}" href="./">@template.part.state(model.level()) ${model.headline()}</a>
    @endif
    @if(page instanceof NowPage now)@template.now(v, now)
    @elseif(page instanceof NamePage name)@template.name(v, name)
    @elseif(page instanceof InForcePage inForce)@template.inForce(v, inForce)
    @elseif(page instanceof TimelinePage timeline)@template.timeline(v, timeline)
    @elseif(page instanceof DrillsPage drills)@template.drills(v, drills)
    @elseif(page instanceof DrillPage drill)@template.drill(v, drill)
    @elseif(page instanceof AgentsPage)@template.vantages(v)
    @elseif(page instanceof HandoverPage handover)@template.handover(handover)
    @elseif(page instanceof FormPage form)@template.form(v, form)
    @elseif(page instanceof ReviewPage review)@template.review(v, review)
    @endif
  </main>
  <footer>
    <p>Signed in as <strong>${v.session().name()}</strong> (${String.join(", ", v.session().roles())})${v.session().until().map(end -> " until " + v.time(end)).orElse("")}.
      @if(!v.session().may("operate"))Drains, pins, freezes and drills need the role operator.@endif
    </p>
    <form method="post" action="sign-out" class="buttons">
      <input type="hidden" name="formKey" value="${v.formKey()}">
      <a class="button" href="handover">Hand over the shift</a>
      <button>Sign out</button>
    </form>
  </footer>
`)
