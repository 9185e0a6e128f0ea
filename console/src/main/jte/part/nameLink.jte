@import dev.trimtab.console.api.Link
@import dev.trimtab.console.api.Words
@param String name
<a href="${Link.to("name").with("name", Words.name(name)).url()}">${Words.name(name)}</a>
