@import dev.trimtab.console.api.Words
@import dev.trimtab.console.page.Visit
@import java.time.Instant
@param Visit v
@param Instant at
<strong data-until="${at.toString()}">${Words.until(at, v.now())}</strong> (${v.time(at)})
