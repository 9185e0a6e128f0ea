@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.TimelinePage
@import dev.trimtab.console.page.Visit
@param Visit v
@param TimelinePage page
!{var filters = v.input().without("before");}
<h1>Timeline</h1>
<nav id="kinds" class="choices" aria-label="Kind of events">
  @for(var kind : TimelinePage.KINDS)
    <a href="${filters.without("kind").at("timeline").with("kind", kind.getKey()).url()}"
       aria-current="${kind.getKey().equals(filters.text("kind")) ? "true" : null}">${kind.getValue()}</a>
  @endfor
</nav>
<form id="filters" class="inline" action="timeline">
  <input type="hidden" name="kind" value="${filters.text("kind")}">
  <label class="unseen" for="name">Name</label>
  <input id="name" name="name" value="${filters.text("name")}" placeholder="Name" autocapitalize="none" spellcheck="false">
  <label class="unseen" for="cdn">CDN</label>
  <input id="cdn" name="cdn" value="${filters.text("cdn")}" placeholder="CDN" autocapitalize="none" spellcheck="false">
  <button>Filter</button>
</form>
@if(v.input().has("before"))<p id="past" class="note quiet">This view begins in the past. <a href="${filters.at("timeline").url()}">Show the newest events</a></p>@endif
@if(page.timeline().refusal().isPresent())
  @template.part.unavailable(v, page.timeline().refusal().get())
@else
  !{var timeline = page.timeline().get();}
  @if(!timeline.sentence().isEmpty())<p id="incomplete" class="note warn">${v.say(timeline.sentence())}</p>@endif
  <ol id="events" class="card plain spaced events">
    @for(var item : timeline.items())
      <li id="event-${item.id()}">
        <span class="meta">
          <a href="${filters.at("timeline").with("before", item.id()).url()}" title="Permalink">${v.time(item.at())}</a>
          @if(!item.kind().equals("other"))<span class="tag">${item.kind()}</span>@endif
          @if(!Words.tone(item.severity()).equals("quiet"))@template.part.state(item.severity())@endif
          @if(item.name().isPresent())@template.part.nameLink(item.name().get())@endif
          @if(item.actor().filter(actor -> !item.sentence().startsWith(actor)).isPresent())<strong>${item.actor().get()}</strong>@endif
        </span>
        <span class="below">${v.say(item.sentence())}</span>
      </li>
    @else
      <li>No event matches.</li>
    @endfor
  </ol>
  @if(timeline.next().isPresent())<p id="paging"><a class="button" href="${filters.at("timeline").with("before", timeline.next().get()).url()}">Older events</a></p>@endif
@endif
