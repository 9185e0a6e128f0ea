// Keeps a page up to date, counts down, and copies text. The controller renders everything, and all forms work without this.
'use strict';

const REFRESH_MS = 5000; // Without an event, too: a follower does not have all events, and a proxy may hold a stream back.
const PAUSE_MIN_MS = 1000; // Between two refreshes, however many events there are.
const ANSWER_MAX_MS = 12000;
const OLD_AFTER_MS = 15000;
const DONE_SHOWN_MS = 10000;
const ANNOUNCE_MIN_MS = 10000; // Between two sentences for a screen reader.

const byId = (id) => document.getElementById(id);
const page = byId('page');

// ---- Updating the page in place, so that focus, open details and typed text stay ----

const keyOf = (node) => node.nodeName + '#' + (node.id || '');

function updateAttributes(shown, fresh) {
  for (const { name } of [...shown.attributes]) {
    if (name !== 'open' && !fresh.hasAttribute(name)) shown.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (name !== 'open' && shown.getAttribute(name) !== value) shown.setAttribute(name, value);
  }
}

function update(shown, fresh) {
  if (shown.nodeType !== Node.ELEMENT_NODE) {
    if (shown.nodeValue !== fresh.nodeValue) shown.nodeValue = fresh.nodeValue;
    return;
  }
  updateAttributes(shown, fresh);
  if (shown.copied) return;
  // Remove first: moving an element would take the focus from it.
  const left = [...shown.childNodes];
  const pairs = [...fresh.childNodes].map((child) => {
    const index = left.findIndex((old) => keyOf(old) === keyOf(child));
    return [index < 0 ? null : left.splice(index, 1)[0], child];
  });
  left.forEach((old) => old.remove());
  const focused = document.activeElement;
  pairs.forEach(([old, child], index) => {
    const node = old ?? child;
    if (shown.childNodes[index] !== node) shown.insertBefore(node, shown.childNodes[index] ?? null);
    if (old) update(old, child);
  });
  if (document.activeElement !== focused && focused.isConnected) focused.focus({ preventScroll: true });
}

// ---- Time. The controller's clock counts, because a phone's may be wrong ----

let receivedAt = Date.now();
const serverTime = () => Date.parse(page.dataset.now) + Date.now() - receivedAt;

function until(millis) {
  const left = Math.floor(millis / 1000);
  const whole = (unit) => Math.floor(left / unit);
  if (left <= 0) return 'due now';
  if (left < 3600) return `in ${left < 60 ? '' : whole(60) + ' min '}${left % 60} s`;
  return left < 172800 ? `in ${whole(3600)} h ${whole(60) % 60} min` : `in ${whole(86400)} days`;
}

function countDown() {
  for (const shown of document.querySelectorAll('[data-until]')) {
    shown.textContent = until(Date.parse(shown.dataset.until) - serverTime());
  }
}

// ---- Live pages ----

let paused = false;
let trouble = null; // Why the last refresh failed.
let refreshing = false;
let triedAt = Date.now();
let changed = false;
let answersOfOtherVersion = 0;
let events = null;
let announced = { text: page?.dataset.headline, at: 0 };

function showAge() {
  const age = Date.now() - receivedAt;
  const asOf = page.dataset.asOf.slice(11, 19) + ' UTC';
  const old = age > OLD_AFTER_MS || trouble?.signedOut;
  byId('freshness').textContent = (paused || trouble || old || serverTime() - Date.parse(page.dataset.asOf) > 2 * REFRESH_MS ? 'As of ' : 'Live, ') + asOf;
  document.documentElement.classList.toggle('disconnected', Boolean(old));
  const text = !old ? '' : `Old data, from ${asOf}. ${paused ? 'Updates are paused.' : (trouble?.text ?? 'Updating…')} `;
  const banner = byId('old');
  if (banner.dataset.text === text) return;
  banner.dataset.text = text;
  banner.hidden = !old;
  banner.textContent = text;
  if (trouble?.signedOut) banner.append(Object.assign(document.createElement('a'), { href: '', textContent: 'Sign in' }));
}

function announce() {
  const text = page.dataset.headline;
  if (text !== announced.text && Date.now() - announced.at > ANNOUNCE_MIN_MS) {
    announced = { text, at: Date.now() };
    byId('announcement').textContent = text;
  }
}

async function refresh() {
  refreshing = true;
  changed = false;
  try {
    const response = await fetch(location.href, { signal: AbortSignal.timeout(ANSWER_MAX_MS) });
    const fresh = new DOMParser().parseFromString(await response.text(), 'text/html');
    if (fresh.getElementById('with-link')) {
      trouble = { text: 'Your session has ended.', signedOut: true };
    } else if (!response.ok || !fresh.getElementById('page')) {
      trouble = { text: fresh.getElementById('refusal')?.textContent ?? `The controller answers with status ${response.status}.` };
    } else if (fresh.querySelector('[data-connection-lost]')) {
      // A controller that is stopping may still send a page, but without its data.
      trouble = { text: 'The API does not answer. This page keeps trying.' };
    } else if (updated(fresh) && !typing()) {
      location.reload();
    } else if (!paused) {
      const done = byId('done');
      if (done && performance.now() < DONE_SHOWN_MS) fresh.getElementById('headline')?.replaceWith(done.cloneNode(true));
      update(page, fresh.getElementById('page'));
      document.title = fresh.title;
      receivedAt = Date.now();
      trouble = null;
    }
  } catch (failure) {
    trouble = { text: `The controller does not answer (${failure.name === 'TimeoutError' ? 'timeout' : 'no connection'}). This page keeps trying.` };
  }
  triedAt = Date.now();
  refreshing = false;
  showAge();
}

// During a rolling update, versions alternate, and a reload could reach a controller that is stopping.
function updated(fresh) {
  const other = fresh.documentElement.dataset.version !== document.documentElement.dataset.version;
  answersOfOtherVersion = other ? answersOfOtherVersion + 1 : 0;
  return answersOfOtherVersion >= 3;
}

const typing = () => document.activeElement instanceof HTMLInputElement;

// A browser has only six connections to a host, so a hidden tab gives its stream up.
function listen(wanted) {
  if (events && (!wanted || events.readyState === EventSource.CLOSED)) {
    events.close();
    events = null;
  } else if (wanted && !events && !trouble) {
    events = new EventSource('live');
    events.onmessage = () => (changed = true);
  }
}

function tick() {
  const active = !paused && !document.hidden;
  const waited = Date.now() - triedAt;
  if (!refreshing && !paused && waited >= (changed ? PAUSE_MIN_MS : REFRESH_MS)) {
    listen(active);
    refresh();
  }
  if (!paused) countDown();
  showAge();
  announce();
}

if (page?.dataset.live) {
  // The note about a change belongs to this visit, not to a reload or a link that is passed on.
  const address = new URL(location.href);
  address.searchParams.delete('done');
  history.replaceState(null, '', address);

  const pause = byId('pause');
  pause.hidden = false;
  pause.onclick = () => {
    paused = !paused;
    changed = true;
    pause.textContent = paused ? 'Resume' : 'Pause';
    listen(!paused);
    tick();
  };
  document.addEventListener('visibilitychange', () => {
    changed = true;
    listen(!paused && !document.hidden);
  });
  addEventListener('pagehide', () => listen(false));
  listen(!document.hidden);
  setInterval(tick, 250);
  showAge();
}

// ---- Copying ----

async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Browsers offer the clipboard only over HTTPS and on localhost.
  const field = Object.assign(document.createElement('textarea'), { value: text, className: 'unseen' });
  document.activeElement.after(field);
  field.select();
  const copied = document.execCommand('copy');
  field.remove();
  if (!copied) throw new Error('the browser refuses to copy');
}

document.addEventListener('click', async (click) => {
  const button = click.target.closest('[data-copy]');
  if (!button || button.copied) return;
  const label = button.textContent;
  try {
    await copy(button.dataset.copy);
  } catch {
    prompt('Copy this text:', button.dataset.copy);
    return;
  }
  button.focus();
  button.copied = true;
  button.textContent = byId('announcement').textContent = 'Copied';
  setTimeout(() => Object.assign(button, { copied: false, textContent: label }), 3000);
});

// ---- A one-time link has its secret behind #, which no proxy logs ----

function useLink() {
  if (byId('with-link') && location.hash.startsWith('#link=')) {
    byId('link').value = location.hash.slice('#link='.length);
    history.replaceState(null, '', location.pathname + location.search);
    byId('with-link').submit();
  }
}
addEventListener('hashchange', useLink);
useLink();
