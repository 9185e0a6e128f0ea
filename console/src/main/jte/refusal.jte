@import dev.trimtab.console.api.Refusal
@param Refusal model
@param String version
@template.part.document(title = "Not available", version = version, body = @`
  <main class="narrow">
    <p class="brand">Trimtab</p>
    <h1>${model.status() == 404 ? "Not found" : "That did not work"}</h1>
    <p id="refusal" class="note bad">${model.sentence()}</p>
    <p><a class="button" href="./">Go to Now</a></p>
  </main>
`)
