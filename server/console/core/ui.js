/** The parts that all pages are made of. Values are rendered as text, never as markup. */
import { html, nothing } from '/console/lib/lit-html.js';
import { curl, messageOf } from './api.js';

export { html, nothing };

/**
 * @typedef {import('./api.js').Json} Json
 * @typedef {import('./router.js').Link} Link
 * @typedef {'good' | 'warn' | 'bad' | ''} Tone
 * @typedef {{label: string, cell: (row: Json) => unknown, number?: boolean}} Column A column of actions has no label.
 */

const NONE = '–';
const TOAST_MILLIS = 6000;
const READING_MILLIS_PER_CHAR = 100;

/** @type {[Tone, RegExp][]} */
const TONES = [
  ['good', /^(succeeded|paid|active|open|delivered|up|leader|won|resolved|captured|checked in|stable)$/],
  ['warn', /^(pending|executing|frozen|paying|refunding|rebalancing|warning|leaving)$/],
  ['bad', /^(failed|rejected|firing|down|lost|disabled|disputed|critical|sick)$/],
];

/** @param {string} path an SVG path in a square of 24 */
export const icon = (path) => html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${path}/></svg>`;

/** @param {string} href @param {unknown} text */
export const link = (href, text) => html`<a href=${href}>${text}</a>`;

/** An id, as a link if it has a page. @param {string | null | undefined} text @param {string} [href] */
export function id(text, href) {
  if (text == null) return NONE;
  return href ? link(href, html`<code>${text}</code>`) : html`<code>${text}</code>`;
}

/** A status in the colour of its meaning. @param {string} status @param {Tone} [tone] */
export function badge(status, tone) {
  const text = status.toLowerCase().replaceAll('_', ' ');
  return html`<span class="badge ${tone ?? TONES.find(([, words]) => words.test(text))?.[0]}">${text}</span>`;
}

/** @param {number | string | null | undefined} value @param {number} [digits] the most after the point */
export function number(value, digits = 0) {
  if (typeof value === 'string') return value.replace(/\d+/, (whole) => BigInt(whole).toLocaleString('en'));
  return Number.isFinite(value) ? Number(value).toLocaleString('en', { maximumFractionDigits: digits }) : NONE;
}

/** A number with its noun. @param {number} count @param {string} noun */
export function counted(count, noun, plural = `${noun}s`, digits = 0) {
  const shown = number(count, digits);
  return `${shown} ${shown === '1' ? noun : plural}`;
}

/** An amount stays a decimal string. @param {string | null | undefined} amount @param {string} [currency] */
export const money = (amount, currency = '') => (amount == null ? NONE : `${number(amount)} ${currency}`.trim());

/** @param {number} count */
export function bytes(count) {
  const power = Math.max(0, Math.min(4, Math.floor(Math.log2(count) / 10)));
  return `${number(count / 1024 ** power, 1)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 120) return `${number(seconds)} s`;
  return seconds < 7200 ? `${number(seconds / 60)} min` : `${number(seconds / 3600)} h`;
}

const DATE = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'medium' });
const ZONE = new Intl.DateTimeFormat('en', { timeZoneName: 'short' });

/** A time in the browser's zone. @param {string | number | null | undefined} value RFC 3339, or ms since 1970 */
export function time(value) {
  const date = new Date(value ?? NaN);
  if (Number.isNaN(date.getTime())) return value ?? NONE;
  const zone = ZONE.formatToParts(date).find((part) => part.type === 'timeZoneName')?.value;
  return html`<time datetime=${date.toISOString()}>${DATE.format(date)} ${zone}</time>`;
}

/**
 * The head of a page.
 * @param {unknown} title @param {{about?: unknown, parents?: Link[], actions?: unknown}} [options]
 */
export const heading = (title, { about, parents, actions } = {}) => html`
  <div class="row spread">
    <div>
      ${parents && html`<nav class="crumbs" aria-label="Breadcrumb">
        ${parents.map((parent) => html`${link(parent.href, parent.text)} / `)}</nav>`}
      <h1>${title}</h1>
      ${about && html`<p class="quiet">${about}</p>`}
    </div>
    <div class="row">${actions}</div>
  </div>`;

/** @param {Link[]} links @param {string} [current] the address of the selected one */
export const tabs = (links, current = location.pathname, label = 'Views') => html`
  <nav class="tabs" aria-label=${label}>${links.map(({ text, href }) => html`
    <a href=${href} aria-current=${href === current ? 'page' : nothing}>${text}</a>`)}</nav>`;

/** The first page of a section, or one of its tabs. @param {import('./router.js').Section} section */
export function sectionHeading(section, /** @type {unknown} */ actions = nothing) {
  const links = section.pages.flatMap(({ tab, path }) => (
    tab ? [{ text: tab, href: `/console/${section.name}${path && '/'}${path}` }] : []));
  const about = html`${section.purpose} ${link(`/docs/${section.manual}`, 'Read the manual')}`;
  return html`${heading(section.title, { about, actions })}${links.length > 1 ? tabs(links) : nothing}`;
}

/** @param {string} title may be empty @param {unknown} content @param {unknown} [actions] */
export const card = (title, content, actions) => html`
  <section class="card">
    ${title && html`<div class="row spread"><h2>${title}</h2><div class="row">${actions}</div></div>`}
    ${content}
  </section>`;

/** Cards side by side where there is room. @param {unknown[]} cards */
export const columns = (...cards) => html`<div class="columns">${cards}</div>`;

/** @param {unknown} text @param {Tone} [tone] */
export const notice = (text, tone = '') => html`<p class="notice ${tone}">${text}</p>`;

/** An empty state. @param {unknown} text @param {unknown} [next] the next step */
export const empty = (text, next) => html`<div class="empty"><p>${text}</p>${next}</div>`;

/** @param {string} label @param {Column[]} heads @param {Json[]} rows @param {unknown} [none] shown without rows */
export function table(label, heads, rows, none = empty('None.')) {
  if (rows.length === 0) return html`${none}`;
  const cell = (/** @type {Column} */ column, /** @type {unknown} */ value) => html`
    <td class="${column.number ? 'number' : ''} ${value == null ? 'none' : ''}"
      data-label=${column.label || nothing}>${value ?? NONE}</td>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}>
    <table class=${heads.length > 3 ? 'records' : nothing}>
    <thead><tr>${heads.map((column) => html`<th scope="col" class=${column.number ? 'number' : nothing}>
      ${column.label || html`<span class="unseen">Actions</span>`}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${heads.map((column) => cell(column, column.cell(row)))}</tr>`)}</tbody>
  </table></div>`;
}

/** Names and values; those without a value are left out. @param {Record<string, unknown>} pairs */
export const facts = (pairs) => html`<dl class="facts">${Object.entries(pairs)
  .filter(([, value]) => value != null && value !== '')
  .map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;

/** A few large numbers. @param {Record<string, unknown>} pairs */
export const figures = (pairs) => html`<dl class="figures">${Object.entries(pairs)
  .map(([name, value]) => html`<div class="card"><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;

/** @param {{title: unknown, at?: string | number, detail?: unknown}[]} steps */
export const timeline = (steps) => html`<ol class="timeline">${steps.map(({ title, at, detail }) => html`
  <li><strong>${title}</strong> ${at ? html`<span class="quiet">${time(at)}</span>` : nothing}<p>${detail}</p></li>`)}
  </ol>`;

let toastTimer = 0;

/** Announces the result of an action. @param {string} text @param {Tone} [tone] */
export function toast(text, tone = 'good') {
  const place = document.querySelector('.toast');
  place?.replaceChildren(Object.assign(document.createElement('p'),
    { className: `notice ${tone}`, textContent: text }));
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => place?.replaceChildren(),
    Math.max(TOAST_MILLIS, text.length * READING_MILLIS_PER_CHAR));
}

/** @param {MouseEvent} event */
function copy({ currentTarget }) {
  const text = /** @type {Element} */ (/** @type {Element} */ (currentTarget).previousElementSibling);
  getSelection()?.selectAllChildren(text);
  // Pages without TLS have no `navigator.clipboard`.
  if (!document.execCommand('copy')) return;
  getSelection()?.removeAllRanges();
  toast('Copied.');
}

/** Text with a button that copies it. @param {string} text */
export const code = (text) => html`
  <div class="code"><pre>${text}</pre><button type="button" class="small" @click=${copy}>Copy</button></div>`;

/** The answer behind a page, and the command that gets it. @param {string} path @param {Json} answer */
export const source = (path, answer) => card('', html`<details><summary>JSON and curl</summary>
  <div class="stack"><p></p>${code(curl('GET', path))}${code(JSON.stringify(answer, null, 2))}</div></details>`);

/** A part of a page that may fail without the rest. @param {() => Promise<unknown>} read */
export const part = (read) => read().catch((error) => notice(messageOf(error), 'warn'));
