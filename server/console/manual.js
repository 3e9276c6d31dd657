// The manual's pages: copy buttons, the search, and the viewer of the API.

/**
 * @typedef {{address: string, page: string, heading: string, text: string}} Section
 * @typedef {{section: Section, score: number}} Match
 */

const RESULTS_MAX = 20;
const EXCERPT_BEFORE = 40;
const EXCERPT_LENGTH = 170;
const COPIED_MILLIS = 1500;

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Partial<HTMLElementTagNameMap[T]>} properties
 * @param {...(Node|string)} children
 */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * Copies the text of an element. A page on plain HTTP has no clipboard API, so there the text is
 * selected for the user to copy.
 * @param {Element} code
 * @returns {Promise<string>} a word for the outcome
 */
async function copy(code) {
  try {
    await navigator.clipboard.writeText(code.textContent ?? '');
    return 'Copied';
  } catch {
    getSelection()?.selectAllChildren(code);
    return 'Selected';
  }
}

function addCopyButtons() {
  for (const code of document.querySelectorAll('article pre > code')) {
    const button = element('button', { type: 'button', className: 'copy' }, 'Copy');
    button.ariaLive = 'polite';
    button.addEventListener('click', async () => {
      button.textContent = await copy(code);
      setTimeout(() => (button.textContent = 'Copy'), COPIED_MILLIS);
    });
    code.before(button);
  }
}

/**
 * Scores a section: 0 unless it has every word, and more for words in titles and for the phrase.
 * @param {Section} section
 * @param {string[]} words in lower case
 */
function score(section, words) {
  const title = (section.heading || section.page).toLowerCase();
  const page = section.page.toLowerCase();
  const text = section.text.toLowerCase();
  let sum = 0;
  for (const word of words) {
    const inText = Math.min(text.split(word).length - 1, 5);
    const points = (title.includes(word) ? 10 : 0) + (page.includes(word) ? 4 : 0) + inText;
    if (points === 0) return 0;
    sum += points;
  }
  const phrase = words.join(' ');
  return sum + (title === phrase ? 10 : 0) + (text.includes(phrase) ? 3 * words.length : 0);
}

/**
 * The text around the phrase or else the first word found, with the words marked.
 * @param {string} text
 * @param {string[]} words in lower case
 */
function excerpt(text, words) {
  const lower = text.toLowerCase();
  const at = [words.join(' '), ...words].map((word) => lower.indexOf(word)).find((i) => i >= 0) ?? 0;
  const start = at > EXCERPT_BEFORE ? text.lastIndexOf(' ', at - EXCERPT_BEFORE / 2) + 1 : 0;
  const from = Math.max(start, at - EXCERPT_BEFORE);
  const end = from + EXCERPT_LENGTH;
  const part = (from > 0 ? '… ' : '') + text.slice(from, end) + (end < text.length ? ' …' : '');
  const anyWord = words.map((word) => word.replace(/[^\w\s]/g, '\\$&')).join('|');
  return part
    .split(new RegExp(`(${anyWord})`, 'i'))
    .map((piece, i) => (i % 2 === 1 ? element('mark', {}, piece) : piece));
}

/**
 * @param {Section} section
 * @param {string[]} words
 */
function result(section, words) {
  const title = section.heading ? `${section.page} › ${section.heading}` : section.page;
  const text = element('span', {}, ...excerpt(section.text, words));
  return element('li', {}, element('a', { href: section.address }, element('b', {}, title), text));
}

/** @type {Section[] | undefined} */
let sections;

/** @returns {Promise<Section[]>} */
async function fetchSections() {
  const response = await fetch('/docs/search.json');
  if (!response.ok) throw new Error(`status ${response.status}`);
  return (await response.json()).sections;
}

function addSearch() {
  const dialog = /** @type {HTMLDialogElement} */ (byId('manual-search'));
  const input = /** @type {HTMLInputElement} */ (byId('manual-query'));
  const results = byId('manual-results');
  const status = byId('manual-found');

  function show() {
    if (!sections) return;
    const words = input.value.toLowerCase().split(/\s+/).filter(Boolean);
    /** @type {Match[]} */
    const matches = (words.length === 0 ? [] : sections)
      .map((section) => ({ section, score: score(section, words) }))
      .filter((match) => match.score > 0)
      .sort((a, b) => b.score - a.score);
    const best = matches.slice(0, RESULTS_MAX);
    results.replaceChildren(...best.map((match) => result(match.section, words)));
    if (words.length === 0) status.textContent = 'Search for a topic, a setting or an error code.';
    else if (best.length === 0) status.textContent = 'No section has all of these words.';
    else status.textContent = `Showing ${best.length} of ${matches.length}`;
  }

  async function open() {
    dialog.showModal();
    input.select();
    try {
      sections ??= await fetchSections();
      show();
    } catch {
      status.textContent = 'The node does not answer. Close the search and try again.';
    }
  }

  byId('open-search').addEventListener('click', open);
  document.addEventListener('keydown', (event) => {
    const isTyping = event.target instanceof Element && event.target.matches('input, textarea');
    if (event.key === '/' && !isTyping && !dialog.open && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      open();
    }
  });
  input.addEventListener('input', show);
  dialog.addEventListener('click', (event) => {
    const target = /** @type {Element} */ (event.target);
    if (target === dialog || target.closest('a, button')) dialog.close();
  });
  dialog.addEventListener('keydown', (event) => {
    const stops = [input, ...results.querySelectorAll('a')];
    const at = stops.findIndex((stop) => stop === document.activeElement);
    if (event.key === 'ArrowDown') stops[at + 1]?.focus();
    else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
    else if (event.key === 'Enter' && at === 0) stops[1]?.click();
    else if (event.key === 'Escape') dialog.close();
    else return;
    event.preventDefault();
  });
}

/** Opens the outline where it has a column of its own. */
function placeOutline() {
  const outline = document.querySelector('.outline details');
  const wide = matchMedia('(min-width: 75rem)');
  const place = () => outline?.toggleAttribute('open', wide.matches);
  wide.addEventListener('change', place);
  place();
}

addCopyButtons();
addSearch();
placeOutline();
const viewer = document.getElementById('api-viewer');
if (viewer) import('./manual-api.js').then((api) => api.show(viewer));
