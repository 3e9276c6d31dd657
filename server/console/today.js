/** The figures at the top of the overview: what has happened since midnight, and what waits. */
import { Problem, get } from './core/api.js';
import { chart } from './core/chart.js';
import { all } from './core/list.js';
import { here, query } from './core/router.js';
import { readPrefix } from './core/session.js';
import { counted, duration, html, link, money, number } from './core/ui.js';
import { readFiring } from './systems/alerts.js';
import { withShares } from './systems/queue/groups.js';
import { sum } from './systems/queue/read.js';
import { withProgress } from './systems/webhooks.js';

/**
 * @typedef {import('./core/api.js').Json} Json
 * @typedef {{start: string, currency: string, count: number, amount: string}} Hour
 * @typedef {object} Figure
 * @property {string} title
 * @property {string} section the name of the one that it is read from
 * @property {string} [tab] the page of that section that explains it
 * @property {() => Promise<Json>} read a result with `isPartial` is read on without a long pause
 * @property {(result: Json) => unknown} show
 */

const HOUR_MILLIS = 3_600_000;
const TURN_MILLIS = 2000;

const midnight = () => new Date(new Date().setHours(0, 0, 0, 0)).toISOString();

/** Adds decimals that have the same number of places, without rounding. @param {string} one @param {string} other */
function plus(one, other) {
  const places = other.split('.')[1]?.length ?? 0;
  const digits = String(BigInt(one.replace('.', '')) + BigInt(other.replace('.', ''))).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

/** One sum for each key. @param {Hour[]} hours @param {(hour: Hour) => string} keyOf */
function merged(hours, keyOf) {
  /** @type {Map<string, Hour>} */
  const sums = new Map();
  for (const hour of hours) {
    const { count = 0, amount = '0' } = sums.get(keyOf(hour)) ?? {};
    sums.set(keyOf(hour), { ...hour, count: count + hour.count, amount: plus(amount, hour.amount) });
  }
  return [...sums.values()];
}

const byHour = (/** @type {Hour[]} */ hours) => merged(hours, (hour) => `${hour.start} ${hour.currency}`);

/** What this tab has added up. @type {{from: string, cluster?: string, cut?: string, hours: Hour[]}} */
let moved = { from: '', hours: [] };

/** Reads on from the last answer, so that the node reads each event of its log once for this tab. */
async function readTransfers() {
  const from = midnight();
  // A restore makes a new cluster, which lacks the last transfers.
  const { cluster_id: cluster } = await get('/v1/info');
  let sums = moved.from === from && moved.cluster === cluster ? moved : { from, hours: [] };
  let isPartial = true;
  for (const end = Date.now() + TURN_MILLIS; isPartial && Date.now() < end;) {
    const page = await get('/v1/audit/transfer-volume', { from, after: sums.cut }).catch((error) => {
      // On an older copy of the data, the log ends before the cut.
      if (error instanceof Problem && error.status === 400) moved = { from: '', hours: [] };
      throw error;
    });
    moved = sums = { from, cluster, cut: page.cut, hours: byHour([...sums.hours, ...page.hours]) };
    isPartial = !page.complete;
  }
  return { ...sums, isPartial, at: Date.now() };
}

async function readPayments() {
  const from = midnight();
  return { from, hours: byHour(await all('/v1/audit/payment-volume', 'hours', { from })), at: Date.now() };
}

/**
 * The sum of each currency, and the curve of one of them.
 * @param {string} noun @param {{from: string, at: number, hours: Hour[], isPartial?: boolean}} volume
 */
function showVolume(noun, { from, at, hours, isPartial }) {
  const totals = merged(hours, (hour) => hour.currency).sort((one, other) => other.count - one.count);
  const shown = totals.find((one) => one.currency === query('currency')) ?? totals[0];
  if (!shown) return html`<p class="quiet">${isPartial ? 'Counting…' : `No ${noun}s since midnight.`}</p>`;
  const start = Date.parse(from);
  const own = hours.filter((hour) => hour.currency === shown.currency);
  const end = isPartial ? Math.max(...own.map((hour) => Date.parse(hour.start))) : at;
  /** @type {[number, number][]} */
  const points = Array.from({ length: Math.ceil((end - start) / HOUR_MILLIS) + 1 }, (_, i) => {
    const time = start + i * HOUR_MILLIS;
    return [Math.min(time, end), sum(own, (hour) => (Date.parse(hour.start) < time ? Number(hour.amount) : 0))];
  });
  const others = totals.filter((one) => one !== shown).map((one) => (
    link(here({ currency: one.currency }), money(one.amount, one.currency))));
  return html`<div><p class="figure">${money(shown.amount, shown.currency)}</p><p class="row spread">
    <span class="quiet">${counted(shown.count, noun)}${isPartial ? ' so far, still counting' : ''}</span>
    <span class="row">${others}</span></p></div>
    ${chart(`The sum of the ${noun}s in ${shown.currency} since midnight`,
    { series: [{ label: shown.currency, points }], until: new Date(start).setHours(24) })}`;
}

/** @param {unknown} figure @param {string} detail */
const pair = (figure, detail) => html`<div><p class="figure">${figure}</p><p class="quiet">${detail}</p></div>`;

/** @type {Figure[]} */
export const VOLUMES = [
  { title: 'Money moved today', section: 'wallet', tab: '/transfers', read: readTransfers,
    show: (volume) => showVolume('transfer', volume) },
  { title: 'Payments today', section: 'payments', read: readPayments, show: (volume) => showVolume('payment', volume) },
];

/** @type {Figure[]} */
export const FIGURES = [{
  title: 'Arrivals today', section: 'hotels',
  read: () => all('/v1/arrivals', 'hotels', { prefix: readPrefix('hotel'), limit: '' }),
  show: (hotels) => pair(number(sum(hotels, (one) => one.arrivals)),
    `${number(sum(hotels, (one) => one.checked_in))} checked in`),
}, {
  title: 'Queue lag', section: 'queue', tab: '/groups',
  read: async () => Promise.all((await all('/v1/groups', 'groups')).map(withShares)),
  show: (groups) => pair(counted(sum(groups, (group) => sum(group.shares, (share) => share.lag)), 'message'),
    `in ${counted(groups.length, 'consumer group')}`),
}, {
  title: 'Webhook lag', section: 'webhooks',
  read: async () => Promise.all((await get('/v1/webhooks')).webhooks.map(withProgress)),
  show: (hooks) => pair(duration(Math.max(0, ...hooks.map((/** @type {Json} */ one) => one.lag_seconds))),
    hooks.length > 1 ? `the longest of ${hooks.length} webhooks` : counted(hooks.length, 'webhook')),
}, {
  title: 'Firing alerts', section: 'alerts', read: readFiring,
  show: (alerts) => pair(number(alerts.length), 'not silenced'),
}];
