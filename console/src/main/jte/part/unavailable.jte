@import dev.trimtab.console.api.Refusal
@import dev.trimtab.console.page.Visit
@param Visit v
@param Refusal refusal
<p class="note warn" data-connection-lost="${refusal.status() == 502 ? "yes" : null}">This cannot be read now: ${v.say(refusal.sentence())}</p>
