@import dev.trimtab.console.page.HandoverPage
@param HandoverPage page
<div id="title" class="heading">
  <h1>Handover</h1>
  <button type="button" class="main" data-copy="${page.text()}">Copy the text</button>
</div>
<p>What must outlast your shift, you can extend under <a href="in-force">In force</a>.</p>
<pre id="text" class="card">${page.text()}</pre>
