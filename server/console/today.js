/** The figures at the top of the overview: what has happened since midnight, and what waits. */
import { get } from './core/api.js';
import { chart } from './core/chart.js';
import { totals } from './core/list.js';
import { here, query } from './core/router.js';
import { readPrefix } from './core/session.js';
import { counted, duration, html, link, money, number } from './core/ui.js';
import { readFiring } from './systems/alerts.js';
import { sum } from './systems/queue/read.js';
import { withProgress } from './systems/webhooks.js';

/**
 * @typedef {import('./core/api.js').Json} Json
 * @typedef {{start: string, currency: string, count: number, amount: string}} Hour
 * @typedef {object} Figure
 * @property {string} title
 * @property {string} section the name of the one that it is read from
 * @property {string} [tab] the page of that section that explains it
 * @property {() => Promise<Json>} read
 * @property {(result: Json) => unknown} show
 */

const HOUR_MILLIS = 3_600_000;

const midnight = () => new Date(new Date().setHours(0, 0, 0, 0)).toISOString();

/** Adds decimals that have the same number of places, without rounding. @param {string} one @param {string} other */
function plus(one, other) {
  const places = other.split('.')[1]?.length ?? 0;
  const digits = String(BigInt(one.replace('.', '')) + BigInt(other.replace('.', ''))).padStart(places + 1, '0');
  return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
}

/** One sum for each currency. @param {Hour[]} hours */
function byCurrency(hours) {
  /** @type {Map<string, Hour>} */
  const sums = new Map();
  for (const hour of hours) {
    const { count = 0, amount = '0' } = sums.get(hour.currency) ?? {};
    sums.set(hour.currency, { ...hour, count: count + hour.count, amount: plus(amount, hour.amount) });
  }
  return [...sums.values()];
}

/** @param {string} path @param {number} [limit] */
async function readVolume(path, limit) {
  const from = midnight();
  const { hours, complete = true, next_cursor: more } = await get(path, { from, limit });
  return { from, hours, isWhole: complete && !more, at: Date.now() };
}

/**
 * The sum of each currency, and the curve of one of them.
 * @param {string} noun @param {{from: string, at: number, hours: Hour[], isWhole: boolean}} volume
 */
function showVolume(noun, { from, at, hours, isWhole }) {
  if (!isWhole) {
    return html`<p class="quiet">Too many of today's ${noun}s are from before the upgrade. The sum is back on the day
      after the cluster ${link('/docs/upgrading', 'writes the new format')}.</p>`;
  }
  const sums = byCurrency(hours).sort((one, other) => other.count - one.count);
  const shown = sums.find((one) => one.currency === query('currency')) ?? sums[0];
  if (!shown) return html`<p class="quiet">No ${noun}s since midnight.</p>`;
  const start = Date.parse(from);
  const own = hours.filter((hour) => hour.currency === shown.currency);
  // The node's clock may be ahead of the browser's.
  const end = Math.max(at, ...own.map((hour) => Date.parse(hour.start) + 1));
  /** @type {[number, number][]} */
  const points = Array.from({ length: Math.ceil((end - start) / HOUR_MILLIS) + 1 }, (_, i) => {
    const time = start + i * HOUR_MILLIS;
    return [Math.min(time, end), sum(own, (hour) => (Date.parse(hour.start) < time ? Number(hour.amount) : 0))];
  });
  const others = sums.filter((one) => one !== shown).map((one) => (
    link(here({ currency: one.currency }), money(one.amount, one.currency))));
  return html`<div><p class="figure">${money(shown.amount, shown.currency)}</p><p class="row spread">
    <span class="quiet">${counted(shown.count, noun)}</span>
    <span class="row">${others}</span></p></div>
    ${chart(`The sum of the ${noun}s in ${shown.currency} since midnight`,
    { series: [{ label: shown.currency, points }], until: new Date(start).setHours(24) })}`;
}

/** @param {unknown} figure @param {string} detail */
const pair = (figure, detail) => html`<div><p class="figure">${figure}</p><p class="quiet">${detail}</p></div>`;

/** @type {Figure[]} */
export const VOLUMES = [
  { title: 'Money moved today', section: 'wallet', tab: '/transfers',
    read: () => readVolume('/v1/audit/transfer-volume'), show: (volume) => showVolume('transfer', volume) },
  { title: 'Payments today', section: 'payments',
    read: () => readVolume('/v1/audit/payment-volume', 1000), show: (volume) => showVolume('payment', volume) },
];

/** @type {Figure[]} */
export const FIGURES = [{
  title: 'Arrivals today', section: 'hotels',
  read: () => totals('/v1/arrivals', readPrefix('hotel')),
  show: (today) => pair(number(today.arrivals), `${number(today.checked_in)} checked in`),
}, {
  title: 'Queue lag', section: 'queue', tab: '/groups',
  read: () => totals('/v1/groups'),
  show: ({ lag, count }) => pair(counted(lag, 'message'), `in ${counted(count, 'consumer group')}`),
}, {
  title: 'Webhook lag', section: 'webhooks',
  read: async () => Promise.all((await get('/v1/webhooks')).webhooks.map(withProgress)),
  show: (hooks) => pair(duration(Math.max(0, ...hooks.map((/** @type {Json} */ one) => one.lag_seconds))),
    hooks.length > 1 ? `the longest of ${hooks.length} webhooks` : counted(hooks.length, 'webhook')),
}, {
  title: 'Firing alerts', section: 'alerts', read: readFiring,
  show: (alerts) => pair(number(alerts.length), 'not silenced'),
}];
