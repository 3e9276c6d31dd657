/** Routes, receivers and inhibition rules: those of alertmanager.yml and the flat ones. */
import { Problem, get, send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { may } from '../../core/session.js';
import { badge, card, empty, html, link, notice, table } from '../../core/ui.js';
import { chips, paged, pairs } from '../metrics/parts.js';

/** @typedef {import('../../core/api.js').Json} Json */

const FILE = 'alertmanager.yml';
const FLAT_MAX = 100;

/** @param {Json} part a route, or with a prefix one side of an inhibition rule */
const matchersOf = (part, prefix = '') => [
  ...pairs(part[`${prefix}match`] ?? {}),
  ...Object.entries(part[`${prefix}match_re`] ?? {}).map(([name, value]) => `${name}=~${JSON.stringify(value)}`),
  ...part[`${prefix}matchers`] ?? [],
];

/** The routes of a tree in the order of matching, with what they inherit. @param {Json} route @returns {Json[]} */
function flatten(route, parent = { depth: -1, group_wait: '30s', group_interval: '5m', repeat_interval: '4h' }) {
  const inherited = Object.entries(parent).filter(([name]) => /^(receiver|group_|repeat_)/.test(name));
  const own = { ...Object.fromEntries(inherited), ...route, depth: parent.depth + 1 };
  return [own, ...(route.routes ?? []).flatMap((/** @type {Json} */ child) => flatten(child, own))];
}

/** @param {Json} route */
const fromFlat = (route) => ({ ...route, depth: 0, group_wait: `${route.group_wait_seconds}s`,
  group_interval: `${route.group_interval_seconds}s`, repeat_interval: `${route.repeat_hours}h` });

/** @param {Json} route */
const remarks = (route) => [
  String(route.continue) === 'true' && 'continues',
  route.mute_time_intervals && `muted in ${route.mute_time_intervals.join(', ')}`,
  route.active_time_intervals && `active in ${route.active_time_intervals.join(', ')}`,
].filter(Boolean).join('; ');

/** @param {Json[]} routes */
const routeTable = (routes) => paged('Routes', [
  { label: 'Matches', cell: (route) => html`<span class="branch">${'\u2003'.repeat(Math.max(0, route.depth - 1))}${
    route.depth > 0 ? '↳ ' : ''}</span>${matchersOf(route).length > 0 ? chips(matchersOf(route)) : 'all alerts'}
    <span class="quiet">${remarks(route)}</span>` },
  { label: 'Receiver', cell: (route) => link(url`/console/alerts?receiver=${route.receiver}`, route.receiver) },
  { label: 'Grouped by', cell: (route) => route.group_by?.join(', ') || undefined },
  { label: 'Wait', cell: (route) => route.group_wait },
  { label: 'Interval', cell: (route) => route.group_interval },
  { label: 'Repeat', cell: (route) => route.repeat_interval },
  { label: 'Defined by', cell: (route) => (route.name ? `flat route ${route.name}` : FILE) },
], routes, empty('No routes yet, so alerts notify no receiver.', link('/docs/alerts#alertmanageryml', 'How to route')));

/** The host alone: the rest of a URL may be a secret. @param {string} [address] */
const hostOf = (address = '') => (URL.canParse(address) ? new URL(address).host : '');

/** @param {Json} receiver */
const destinations = (receiver) => Object.entries(receiver).filter(([name]) => name !== 'name').flatMap(
  ([kind, items]) => [items ?? []].flat().map(({ to, channel, url: address }) => (
    `${kind.replace('_configs', '')} ${[to ?? channel ?? hostOf(address)].flat().join(', ')}`.trim())));

/** @param {string} name */
const test = (name) => action({
  label: 'Send test', grant: 'alerts:operate', style: 'small',
  about: `Sends a test alert to every destination of ${name}. It may page or call somebody.`,
  run: async () => ({ show: table('Results', [
    { label: 'Destination', cell: (row) => `${row.way} ${hostOf(row.to) || row.to}` },
    { label: 'Result', cell: (row) => html`${badge(row.delivered ? 'delivered' : 'failed')} ${row.result}` },
  ], (await send('POST', url`/v1/receivers/${name}/test`)).messages) }),
});

/** @param {Json[]} receivers */
const receiverTable = (receivers) => paged('Receivers', [
  { label: 'Name', cell: ({ receiver }) => receiver.name },
  { label: 'Destinations', cell: ({ receiver }) => (destinations(receiver).length > 0 ? chips(destinations(receiver))
    : 'none: it drops its alerts') },
  { label: 'Defined by', cell: (row) => row.origin },
  { label: '', cell: ({ receiver }) => html`<div class="row">
    ${destinations(receiver).length > 0 ? test(receiver.name) : ''}</div>` },
], receivers, empty('No receivers yet. They send mail, call phones, and post to webhooks, Slack or PagerDuty.',
  link('/docs/receivers', 'How to add one')));

/** @param {Json[]} rules */
const inhibitionTable = (rules) => paged('Inhibition rules', [
  { label: 'While this fires', cell: (rule) => chips([...pairs(rule.source ?? {}), ...matchersOf(rule, 'source_')]) },
  { label: 'It mutes', cell: (rule) => chips([...pairs(rule.target ?? {}), ...matchersOf(rule, 'target_')]) },
  { label: 'With equal', cell: (rule) => rule.equal?.join(', ') || undefined },
  { label: 'Defined by', cell: (rule) => (rule.name ? `inhibition ${rule.name}` : FILE) },
], rules, empty('No inhibition rules.'));

/** @param {string} name @returns {Promise<Json[]>} */
const flat = async (name) => (await get(`/v1/${name}`, { limit: FLAT_MAX }))[name];

/** @returns {Promise<Json>} */
const readFile = () => get('/v1/alertmanager-config').then(({ config }) => config, (error) => {
  if (error instanceof Problem && error.status === 404) return {};
  throw error;
});

export async function routing() {
  const isOperator = may('alerts:operate');
  const [routes, inhibitions, receivers, file] = await Promise.all(
    [flat('routes'), flat('inhibitions'), isOperator ? flat('receivers') : [], isOperator && readFile()]);
  if (!isOperator) {
    return html`${notice(`Only a key with the grant alerts:operate sees receivers and ${FILE}.`, 'warn')}
      ${routes.length > 0 ? card('Flat routes', routeTable(routes.map(fromFlat))) : ''}
      ${inhibitions.length > 0 ? card('Flat inhibition rules', inhibitionTable(inhibitions)) : ''}`;
  }
  return html`${card('Routes', routeTable([...file.route ? flatten(file.route) : [], ...routes.map(fromFlat)]))}
  ${card('Receivers', receiverTable([
    ...(file.receivers ?? []).map((/** @type {Json} */ receiver) => ({ receiver, origin: FILE })),
    ...receivers.map((receiver) => ({ receiver, origin: 'API' }))]))}
  ${card('Inhibition rules', inhibitionTable([...file.inhibit_rules ?? [], ...inhibitions]))}`;
}
