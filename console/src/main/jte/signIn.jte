@import dev.trimtab.console.api.Link
@import dev.trimtab.console.page.SignInPage
@param SignInPage model
@param String version
!{var provider = model.ways().singleSignOn();}
@template.part.document(title = "Sign in", version = version, body = @`
  <main class="narrow">
    <p class="brand">Trimtab</p>
    <h1>Sign in</h1>
    @if(!model.refusal().isEmpty())<p id="refusal" class="note bad" role="alert">${model.refusal()}</p>@endif
    @if(provider.isPresent())
      <section class="card">
        <h2>Single sign-on</h2>
        @if(!provider.get().reachable() && model.refusal().isEmpty())<p class="note warn">${provider.get().sentence()}</p>@endif
        <a class="button main" href="${Link.to("single-sign-on").with("next", model.next()).url()}">Sign in at ${provider.get().provider()}</a>
      </section>
    @endif
    <form id="with-link" class="card" method="post" action="sign-in">
      <h2>With a one-time link</h2>
      <input type="hidden" name="next" value="${model.next()}">
      <label for="link">Link</label>
      <p id="link-hint" class="hint"><code>trimtab console</code> prints one. Open it, or paste it here.</p>
      <input id="link" name="link" required autocomplete="off" autocapitalize="none" spellcheck="false" aria-describedby="link-hint">
      <p class="buttons"><button class="${provider.isEmpty() ? "main" : null}">Sign in with the link</button></p>
    </form>
    @if(model.ways().emergency())
      <details class="card" open="${!model.account().isEmpty() || provider.filter(one -> !one.reachable()).isPresent()}">
        <summary>Emergency account</summary>
        <form method="post" action="sign-in">
          <p>For when single sign-on does not work. Its use raises an alarm.</p>
          <input type="hidden" name="next" value="${model.next()}">
          <label for="account">Account</label>
          <input id="account" name="account" value="${model.account()}" required autocomplete="username" autocapitalize="none" spellcheck="false">
          <label for="password">Password</label>
          <input id="password" name="password" type="password" required autocomplete="current-password">
          <label for="oneTimeCode">Code, if the account has an authenticator app</label>
          <input id="oneTimeCode" name="oneTimeCode" inputmode="numeric" autocomplete="one-time-code">
          <label for="reason">Reason</label>
          <input id="reason" name="reason" value="${model.reason()}" required autocomplete="off">
          <p class="buttons"><button class="danger">Sign in and raise the alarm</button></p>
        </form>
      </details>
    @endif
  </main>
`)
