/** The pages that span all systems: the overview and the search. */
import { Problem, messageOf } from './core/api.js';
import { sparkline } from './core/chart.js';
import { action } from './core/forms.js';
import { rates } from './core/live.js';
import { go, query } from './core/router.js';
import { sample } from './core/sample.js';
import { may } from './core/session.js';
import { badge, card, code, counted, empty, heading, html, icon, link, notice, number, table } from './core/ui.js';
import { SECTIONS, isOn } from './sections.js';

/** @typedef {import('./core/router.js').Section} Section */

const READ_MILLIS = 5000;
const CURVE_SECONDS = 60;
const RATE_SECONDS = 10;

const readable = () => SECTIONS.filter((section) => isOn(section) && may(`${section.system}:read`));

/** Whether the key hides objects, so that an empty result says nothing about them. */
const isLimited = () => SECTIONS.some((section) => section.count && isOn(section) && !may(`${section.system}:read:`));

/** The subject of a sentence about an empty result. */
const nothingSeen = () => (isLimited() ? 'Nothing that this key can read' : 'Nothing');

/** @param {Section} section */
async function read(section) {
  /** @type {string | undefined} */
  let failure;
  const fail = (/** @type {unknown} */ error) => {
    // A key with a prefix cannot list everything.
    if (!(error instanceof Problem && error.status === 403)) failure = messageOf(error);
    return undefined;
  };
  const [size, attention] = await Promise.all([section.count?.().catch(fail), section.attention?.().catch(fail)]);
  const unread = failure ? [{ text: `Cannot be read: ${failure}`, href: `/console/${section.name}` }] : [];
  return { section, size, failure, attention: [...attention ?? [], ...unread] };
}

/** The counts are read less often than the curves are drawn. @type {Awaited<ReturnType<typeof read>>[]} */
let reports = [];
let readAt = 0;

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
    readAt = 0;
    const done = verb === 'load' ? 'The sample is loaded.' : 'The sample is removed.';
    return { message: skipped.join(' ') || done, tone: skipped.length > 0 ? 'warn' : 'good' };
  },
});

/** @param {Section} section */
function systemCard(section) {
  const { size, failure } = reports.find((report) => report.section === section) ?? {};
  const curve = rates(section.system).slice(-CURVE_SECONDS).map(([, rate]) => rate);
  const recent = curve.slice(-RATE_SECONDS);
  const rate = recent.reduce((sum, one) => sum + one, 0) / Math.max(1, recent.length);
  let content;
  if (!isOn(section)) {
    content = html`<p class="quiet">Switched off by the setting <code>systems</code>.</p>`;
  } else if (!size) {
    content = html`<p class="quiet">${failure ?? 'The key does not allow listing this system.'}</p>`;
  } else if (size.count === 0) {
    content = html`<p>${section.purpose}</p>${code(section.command?.() ?? '')}<div class="row spread">
      ${sampleAction('load', [section], 'Load sample', '')}${link(`/docs/${section.manual}`, 'Manual')}</div>`;
  } else {
    content = html`<div><p><span class="figure">${number(size.count)}${size.more ? '+' : ''}</span>
      ${size.unit[size.count === 1 ? 0 : 1]}</p>
      <p class="quiet">${counted(rate, 'write', 'writes', rate < 10 ? 1 : 0)} a second</p></div>${sparkline(curve)}`;
  }
  return html`<section class="card">
    <h2>${icon(section.icon)}${link(`/console/${section.name}`, section.title)}</h2>${content}</section>`;
}

/** @param {{section: Section, text: string, href: string}[]} rows @param {string} label @param {unknown} none */
const links = (rows, label, none) => table(label, [
  { label, cell: (row) => html`<a class="wraps" href=${row.href}>${row.text}</a>` },
  { label: 'Section', cell: (row) => badge(row.section.title) },
], rows, none);

async function overviewPage() {
  if (Date.now() - readAt > READ_MILLIS) {
    reports = await Promise.all(readable().map(read));
    readAt = Date.now();
  }
  const systems = SECTIONS.filter((section) => section.count);
  const served = systems.filter(isOn);
  const isEmpty = !isLimited() && reports.every(({ size }) => !size?.count);
  const waiting = reports.flatMap(({ section, attention }) => attention.map((item) => ({ section, ...item })));
  return html`${heading(isEmpty ? 'Welcome to Windlass' : 'Overview', {
    about: isEmpty ? 'One server with eight back ends. Load the sample to look around, or copy a first request.'
      : 'Counts are those of your tenant. Rates and curves are those of this node, since this tab was opened.',
    actions: [sampleAction('load', served, 'Load all samples', isEmpty ? 'primary' : ''),
      isEmpty ? '' : sampleAction('remove', served, 'Remove samples', '')],
  })}
  ${isEmpty && waiting.length === 0 ? '' : card('Needs attention',
    links(waiting, 'Issue', html`<p class="quiet">${nothingSeen()} needs attention.</p>`))}
  <div class="systems">${systems.map(systemCard)}</div>`;
}

async function searchPage() {
  const text = query('q');
  const sections = text ? readable() : [];
  const results = await Promise.allSettled(sections.map(async (section) => (
    (await section.search?.(text) ?? []).flatMap((hit) => (hit ? [{ section, ...hit }] : [])))));
  const hits = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const failures = results.flatMap((result, i) => (result.status === 'rejected'
    ? [notice(`${sections[i].title} could not be searched: ${messageOf(result.reason)}`, 'warn')] : []));
  if (hits.length === 1 && failures.length === 0 && text === query('q')) go(hits[0].href, true);
  return html`${heading('Search', { about: html`Objects with the id <code>${text}</code>` })}${failures}
    ${card('', links(hits, 'Result',
    empty(`${nothingSeen()} has this id. Each section lists and filters its objects.`)))}`;
}

const PLAIN = { system: '', purpose: '', manual: 'console',
  icon: 'M4 4h7v7H4zM13 4h7v7h-7zM4 13h7v7H4zM13 13h7v7h-7z' };

/** @type {Section} */
export const overview = { ...PLAIN, name: '', title: 'Overview',
  pages: [{ path: '', view: overviewPage, seconds: 1 }] };

/** @type {Section} */
export const search = { ...PLAIN, name: 'search', title: 'Search',
  pages: [{ path: '', view: searchPage, seconds: 0 }] };
