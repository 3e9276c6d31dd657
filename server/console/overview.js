/** The pages that span all systems: the overview and the search. */
import { Problem, messageOf } from './core/api.js';
import { action } from './core/forms.js';
import { go, query } from './core/router.js';
import { sample } from './core/sample.js';
import { may } from './core/session.js';
import {
  badge, card, code, columns, empty, heading, html, icon, link, nothing, notice, number, table,
} from './core/ui.js';
import { SECTIONS, isOn } from './sections.js';
import { FIGURES, VOLUMES } from './today.js';

/**
 * @typedef {import('./core/router.js').Section} Section
 * @typedef {{result?: import('./core/api.js').Json, failure?: string, isDone?: boolean, dueAt: number,
 *   done?: Promise<void>}} Reading
 */

const READ_MILLIS = 5000;
const PAUSE_FACTOR = 5;
const PATIENCE_MILLIS = 1000;

const readable = () => SECTIONS.filter((section) => isOn(section) && may(`${section.system}:read`));

/** Whether the key hides objects, so that an empty result says nothing about them. */
const isLimited = () => SECTIONS.some((section) => section.count && isOn(section) && !may(`${section.system}:read:`));

/** @type {Map<() => Promise<unknown>, Reading>} */
const readings = new Map();

/**
 * The last result of `read`, which is called again in the background. A slow one delays no other, and gets a longer
 * pause, so that an open overview takes a small share of the node at any size.
 * @param {() => Promise<import('./core/api.js').Json>} read
 */
function latest(read) {
  const reading = readings.get(read) ?? { dueAt: 0 };
  readings.set(read, reading);
  const start = Date.now();
  if (start < reading.dueAt) return reading;
  reading.dueAt = Infinity;
  reading.done = read().then((result) => ({ result, failure: undefined }), (error) => (
    // A key with a prefix cannot list everything.
    { result: undefined, failure: error instanceof Problem && error.status === 403 ? undefined : messageOf(error) }
  )).then((outcome) => {
    const pause = Math.max(READ_MILLIS, PAUSE_FACTOR * (Date.now() - start));
    Object.assign(reading, outcome, { isDone: true, dueAt: Date.now() + pause });
  });
  return reading;
}

/** What a card shows in place of a result. @param {Reading | undefined} reading */
const lacking = (reading) => html`<p class="quiet">${reading && !reading.isDone ? 'Counting…'
  : reading?.failure ?? 'The key does not allow reading all of this.'}</p>`;

/** @param {(() => Promise<unknown>) | undefined} read */
const known = (read) => read && readings.get(read);

/** @param {'load' | 'remove'} verb @param {Section[]} sections @param {string} label @param {string} style */
const sampleAction = (verb, sections, label, style) => action({
  label,
  style,
  grant: sections.flatMap(({ system }) => [`${system}:write`, `${system}:operate`]).find((grant) => !may(grant))
    ?? `${sections[0].system}:operate`,
  about: verb === 'load'
    ? 'Adds a few objects whose names begin with "sample-". Their money is the play currency SAMPLE.'
    : 'Removes the sample. Its accounts are emptied, and stay in the books with its transfers and payments.',
  async run() {
    const skipped = await sample(verb, sections.map(({ system }) => system));
    readings.clear();
    const done = verb === 'load' ? 'The sample is loaded.' : 'The sample is removed.';
    return { message: skipped.join(' ') || done, tone: skipped.length > 0 ? 'warn' : 'good' };
  },
});

/** @param {Section} section */
function systemCard(section) {
  const size = known(section.count)?.result;
  let content;
  if (!isOn(section)) {
    content = html`<p class="quiet">Switched off by the setting <code>systems</code>.</p>`;
  } else if (!size) {
    content = lacking(known(section.count));
  } else if (size.count === 0) {
    content = html`<p>${section.purpose}</p>
      <details><summary>Show a first request</summary>${code(section.command?.() ?? '')}</details>
      <div class="row spread">
      ${sampleAction('load', [section], 'Load sample', '')}${link(`/docs/${section.manual}`, 'Manual')}</div>`;
  } else {
    content = html`<p><span class="figure">${number(size.count)}</span> ${size.unit[size.count === 1 ? 0 : 1]}</p>`;
  }
  return html`<section class="card">
    <h2>${icon(section.icon)}${link(`/console/${section.name}`, section.title)}</h2>${content}</section>`;
}

/** @param {import('./today.js').Figure} figure */
function figureCard({ title, section, tab = '', read, show }) {
  const reading = known(read);
  return html`<section class="card"><h2>${link(`/console/${section}${tab}`, title)}</h2>
    ${reading?.result ? show(reading.result) : lacking(reading)}</section>`;
}

/** @param {{section: Section, text: string, href: string}[]} rows @param {string} label @param {unknown} none */
const links = (rows, label, none) => table(label, [
  { label, cell: (row) => link(row.href, row.text) },
  { label: 'Section', cell: (row) => badge(row.section.title) },
], rows, none);

/** @param {Section[]} sections */
function attention(sections) {
  const rows = sections.flatMap((section) => {
    const { result = [], failure } = known(section.attention) ?? {};
    const unread = failure ? [{ text: `Cannot be read: ${failure}`, href: `/console/${section.name}` }] : [];
    return [...result, ...unread].map((item) => ({ section, ...item }));
  });
  const isDone = sections.every((section) => !section.attention || known(section.attention)?.isDone);
  const calm = isLimited() ? 'This key cannot check everything. The rest is in order.' : 'Nothing needs attention.';
  return { rows, none: html`<p class="quiet">${isDone ? calm : 'Checking…'}</p>` };
}

async function overviewPage() {
  const sections = readable();
  const [volumes, figures] = [VOLUMES, FIGURES].map(
    (all) => all.filter((figure) => sections.some(({ name }) => name === figure.section)));
  const first = [...sections.flatMap((section) => [section.count, section.attention]),
    ...[...volumes, ...figures].map(({ read }) => read)]
    .flatMap((read) => (read ? [latest(read)] : [])).filter(({ isDone }) => !isDone);
  await Promise.race([Promise.all(first.map(({ done }) => done)),
    new Promise((resume) => { setTimeout(resume, PATIENCE_MILLIS); })]);
  const systems = SECTIONS.filter((section) => section.count);
  const served = systems.filter(isOn);
  const isEmpty = !isLimited() && served.every((section) => known(section.count)?.result?.count === 0);
  const { rows, none } = attention(sections);
  const waiting = isEmpty && rows.length === 0 ? nothing : card('Needs attention', links(rows, 'Issue', none));
  const load = sampleAction('load', served, 'Load all samples', isEmpty ? 'primary' : 'small');
  const cards = html`<div class="systems">${systems.map(systemCard)}</div>`;
  if (isEmpty) {
    return html`${heading('Welcome to Windlass', { actions: load,
      about: 'One server with eight back ends. Load the sample to look around, or begin with one system.' })}
    ${waiting}${cards}`;
  }
  return html`${heading('Overview', { about: `Your tenant's figures. Today began at midnight in ${
    Intl.DateTimeFormat().resolvedOptions().timeZone}.` })}
  ${volumes.length > 0 ? html`<div class="today">${columns(...volumes.map(figureCard))}</div>` : nothing}
  ${figures.length > 0 ? html`<div class="systems">${figures.map(figureCard)}</div>` : nothing}
  ${waiting}${cards}
  <div class="row end">${load}${sampleAction('remove', served, 'Remove samples', 'small')}</div>`;
}

async function searchPage() {
  const text = query('q');
  const sections = text ? readable() : [];
  const results = await Promise.allSettled(sections.map(async (section) => (
    (await section.search?.(text) ?? []).flatMap((hit) => (hit ? [{ section, ...hit }] : [])))));
  const found = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const hits = found.filter((hit, i) => !hit.isGap && found.findIndex((one) => one.href === hit.href) === i);
  const gaps = found.filter((hit, i) => hit.isGap && found.findIndex((one) => one.text === hit.text) === i)
    .map((gap) => html`<p class="quiet">${link(gap.href, gap.text)}</p>`);
  const failures = results.flatMap((result, i) => (result.status === 'rejected'
    ? [notice(`${sections[i].title} could not be searched: ${messageOf(result.reason)}`, 'warn')] : []));
  if (hits.length === 1 && failures.length + gaps.length === 0 && text === query('q')) go(hits[0].href, true);
  const none = gaps.length > 0 ? 'Nothing was found in what was searched.'
    : `Nothing ${isLimited() ? 'that this key can read ' : ''}was found.`;
  return html`${heading('Search', { about: html`Results for <code>${text}</code>` })}${failures}
    ${card('', links(hits, 'Result', empty(`${none} Try the beginning of a name, `
      + 'an email address or an id, or a whole reference.')))}${gaps}`;
}

const PLAIN = { system: '', purpose: '', manual: 'console',
  icon: 'M4 4h7v7H4zM13 4h7v7h-7zM4 13h7v7H4zM13 13h7v7h-7z' };

/** @type {Section} */
export const overview = { ...PLAIN, name: '', title: 'Overview',
  pages: [{ path: '', view: overviewPage, seconds: 1 }] };

/** @type {Section} */
export const search = { ...PLAIN, name: 'search', title: 'Search',
  pages: [{ path: '', view: searchPage, seconds: 0 }] };
