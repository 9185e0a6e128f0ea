@import dev.trimtab.console.api.Link
@import dev.trimtab.console.page.Visit
@param Visit v
@param String label
@param Link link
@param String style = ""
@param String permission = "operate"
@if(v.session().may(permission))
  <a class="button ${style}" href="${link.url()}">${label}</a>
@else
  <button type="button" disabled title="Needs the permission ${permission}">${label}</button>
@endif
