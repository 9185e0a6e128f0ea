@import dev.trimtab.console.api.Answers
@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.NowPage
@param Answers.ListedName name
!{var regions = NowPage.merged(name.regions());}
<div class="wide" tabindex="0" role="group" aria-label="Shares of ${Words.name(name.name())}">
  <table class="shares">
    <thead><tr><th scope="col">CDN</th><th scope="col">Configured</th><th scope="col">Wanted</th><th scope="col">Answered</th></tr></thead>
    @for(var region : regions.stream().limit(NowPage.REGIONS_MAX).toList())
      <tbody>
        @if(regions.size() > 1)<tr><th scope="rowgroup" colspan="4" class="group">${region.region()}</th></tr>@endif
        @for(var target : region.targets())
          <tr>
            <th scope="row">${target.cdn()} <span class="below">@template.part.state(target.state())@if(!target.standing().state().equals("in")) <span class="hint">${target.standing().state()}</span>@endif</span></th>
            <td>${Words.percent(target.configuredBp())}</td>
            <td>${Words.percent(target.wantedBp())}</td>
            <td><strong>${Words.percent(target.heldBp())}</strong>
              <svg class="meter" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true"><rect width="${target.heldBp().orElse(0) / 100}" height="1"/></svg></td>
          </tr>
        @endfor
      </tbody>
    @endfor
  </table>
</div>
@if(regions.size() > NowPage.REGIONS_MAX)<p class="hint">Further regions have other shares.</p>@endif
@for(var delivery : name.deliveries())
  @if(!Words.tone(delivery.state()).matches("good|quiet"))
    <p class="hint"><span class="state warn">${delivery.provider()} ${Words.delivery(delivery)}</span>@if(!delivery.held().isEmpty()) and answers ${Words.shares(delivery.held())}@endif</p>
  @endif
@endfor
