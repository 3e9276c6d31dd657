/** The shell: sign-in, sidebar, search, and the view of the current address. */
import { render } from '/console/lib/lit-html.js';
import { Problem, key, messageOf, setKey, url } from './core/api.js';
import { input } from './core/forms.js';
import { connect, live, ticks } from './core/live.js';
import { follow, go, query, route } from './core/router.js';
import { session, signIn } from './core/session.js';
import { card, empty, heading, html, icon, link, nothing, notice } from './core/ui.js';
import { overview, search } from './overview.js';
import { GROUPS, SECTIONS, isOn } from './sections.js';
import { alerts, firingBadge } from './systems/alerts.js';

const ALL = [overview, search, ...SECTIONS];
const REFRESH_SECONDS = 5;
const MENU = 'M4 7h16M4 12h16M4 17h16';
const BOOK = 'M5 19V5a2 2 0 0 1 2-2h12v14H7a2 2 0 0 0 0 4h12';
const BRACES = 'M9 7l-5 5 5 5M15 7l5 5-5 5';

const state = { isMenuOpen: false, signInError: '', turn: 0, isReading: false, readAt: 0, events: 0 };

/** The element with the current view. A new path gets a new one, so that no input is carried over. */
let main = document.createElement('main');
let shownPath = '';

/** @param {SubmitEvent} event @param {string} name */
function submitted(event, name) {
  event.preventDefault();
  return String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get(name)).trim();
}

/** @param {string} secret empty to sign out */
function useKey(secret) {
  if (/[^!-~]/.test(secret)) {
    state.signInError = 'This is not an API key. A key begins with windlass_ and has no spaces.';
    drawShell();
    return;
  }
  setKey(secret);
  if (secret) start();
  else location.reload();
}

const signInPage = () => html`<main class="sign-in">${card('', html`
  <form class="stack" @submit=${(/** @type {SubmitEvent} */ event) => useKey(submitted(event, 'key'))}>
    <img src="/console/logo.svg" alt="" width="40" height="40">
    <h1>Sign in to Windlass</h1>
    <p class="quiet">This node requires an API key. The console keeps it in this tab only.
      ${link('/docs/security', 'How to make one')}</p>
    ${input({ name: 'key', label: 'API key', type: 'password' }, 'sign-in', state.signInError || undefined)}
    <div><button class="primary">Sign in</button></div>
  </form>`)}</main>`;

function sidebar() {
  const current = route(ALL).section;
  const entry = (/** @type {import('./core/router.js').Section} */ section) => html`
    <a href=${section.name ? `/console/${section.name}` : '/'} aria-current=${section === current ? 'page' : nothing}>
      ${icon(section.icon)}${section.title}</a>`;
  return html`<nav class="sidebar" id="sidebar" aria-label="Sections">
    <a class="brand" href="/"><img src="/console/logo.svg" alt="" width="26" height="26">Windlass</a>
    ${entry(overview)}
    ${Object.entries(GROUPS).filter(([, sections]) => sections.some(isOn)).map(([name, sections]) => html`
      <div class="group">${name}</div>${sections.filter(isOn).map(entry)}`)}
    <div class="group">Help</div>
    <a href="/docs/">${icon(BOOK)}Manual</a><a href="/docs/api">${icon(BRACES)}API</a></nav>`;
}

function topbar() {
  const toggle = () => {
    state.isMenuOpen = !state.isMenuOpen;
    drawShell();
    if (state.isMenuOpen) /** @type {HTMLElement} */ (document.querySelector('.sidebar a')).focus();
  };
  const find = (/** @type {SubmitEvent} */ event) => go(url`/console/search?q=${submitted(event, 'q')}`);
  return html`<header class="topbar">
    <button class="menu" aria-label="Menu" aria-controls="sidebar" aria-expanded=${state.isMenuOpen} @click=${toggle}>
      ${icon(MENU)}</button>
    <form role="search" @submit=${find}><input type="search" name="q" required autocomplete="off" aria-label="Search"
      aria-keyshortcuts="/" placeholder="Name, email, id or reference"></form>
    <span class="quiet wide">Node ${session.info.node_id} · tenant ${session.caller?.tenant}</span>
    ${isOn(alerts) ? firingBadge() : nothing}
    <span class="badge ${live.isOpen ? 'good wide' : 'warn'}">${live.isOpen ? 'live' : 'connecting'}</span>
    ${key() && html`<button class="small" @click=${() => useKey('')}>Sign out</button>`}
  </header>`;
}

function drawShell() {
  render(session.caller ? html`<a class="skip" href="#main">Skip to content</a>
    <div class="shell ${state.isMenuOpen ? 'open' : ''}">${sidebar()}${topbar()}${main}</div>
    <div class="toast" role="status"></div>` : signInPage(), document.body);
}

/** @param {unknown} error */
function failure(error) {
  const titles = new Map([[403, 'Not allowed'], [404, 'Not found']]);
  return html`${heading(titles.get(error instanceof Problem ? error.status : 0) ?? 'This page cannot be shown')}
    ${card('', empty(messageOf(error), link('/', 'Go to the overview')))}`;
}

/** Runs the current view. @param {boolean} [isAsked] whether the user has gone to an address */
async function show(isAsked = false) {
  const turn = ++state.turn;
  const moved = SECTIONS.map((one) => one.moved?.()).find(Boolean);
  if (moved) history.replaceState(null, '', moved);
  const { section, page, params } = route(ALL);
  Object.assign(state, { isReading: true, events: ticks.at(-1)?.systems[section?.system ?? ''] });
  if (isAsked) main.ariaBusy = 'true';
  let content;
  let trouble;
  try {
    if (!section || !page) throw new Problem(404, 'The console has no page at this address.');
    if (!isOn(section)) throw new Problem(404, 'The setting "systems" of this node leaves this system out.');
    content = await page.view(params);
  } catch (error) {
    // A node that is away for a moment leaves the last view in place.
    const isPassing = !isAsked && error instanceof Problem && (error.status === 0 || error.status >= 429);
    if (isPassing) trouble = notice(`This page may be out of date. ${messageOf(error)}`, 'warn');
    else content = failure(error);
  }
  if (turn !== state.turn) return;
  Object.assign(state, { isReading: false, readAt: Date.now() });
  place(content, trouble);
}

/** @type {unknown} */
let lastContent;

/** @param {unknown} content undefined keeps the last one @param {unknown} trouble */
function place(content, trouble) {
  const [isFirst, isNew] = [shownPath === '', shownPath !== location.pathname];
  if (isNew) main = Object.assign(document.createElement('main'), { id: 'main', tabIndex: -1 });
  shownPath = location.pathname;
  lastContent = content ?? lastContent;
  main.ariaBusy = 'false';
  drawShell();
  render(html`${trouble}${lastContent}`, main);
  document.title = `${main.querySelector('h1')?.textContent?.trim()} · Windlass`;
  if (isNew && !isFirst) {
    main.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
}

/** Runs the view again if its system has new events, or if it is old. */
function keepFresh() {
  if (!session.caller) return;
  drawShell();
  const { section, page } = route(ALL);
  // A search may read a million rows, so it runs only when it is asked for.
  const seconds = query('search') ? 0 : page?.seconds ?? REFRESH_SECONDS;
  const hasChanged = state.events !== ticks.at(-1)?.systems[section?.system ?? ''];
  const isDue = hasChanged || Date.now() - state.readAt > seconds * 1000 - 500;
  // New rows must not move under a pointer that selects text.
  const isSelecting = getSelection()?.type === 'Range' && main.contains(getSelection()?.anchorNode ?? null);
  if (seconds > 0 && isDue && !state.isReading && !document.hidden && !isSelecting) show();
}

function listen() {
  addEventListener('click', follow);
  addEventListener('refresh', () => show());
  addEventListener('popstate', () => {
    state.isMenuOpen = false;
    show(true);
  });
  addEventListener('keydown', (event) => {
    if (event.key === '/' && !document.activeElement?.matches('input, textarea, select')) {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (document.querySelector('[role=search] input'))?.focus();
    }
  });
  connect(keepFresh);
}

addEventListener('unauthenticated', () => {
  state.signInError = key() && 'The node does not know this key, or the key has expired.';
  // Nothing that the last key has read may reach the next one.
  if (session.caller) location.reload();
  else drawShell();
});

async function start() {
  try {
    await signIn();
    await show(true);
  } catch (error) {
    if (error instanceof Problem && error.status === 401) return;
    render(html`<main class="sign-in">${failure(error)}</main>`, document.body);
    setTimeout(start, REFRESH_SECONDS * 1000);
  }
}

listen();
start();
