@import dev.trimtab.console.api.Words
@param String state
<span class="state ${Words.tone(state)}">${Words.plain(state)}</span>
