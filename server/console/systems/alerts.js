/** The section Alerts, and its badge in the top bar. */
import { find, get, withQuery } from '../core/api.js';
import { begins } from '../core/list.js';
import { query } from '../core/router.js';
import { may } from '../core/session.js';
import { empty, html, nothing, number, sectionHeading } from '../core/ui.js';
import {
  alertAddress, alertDetail, alertList, alertTable, nameOf, readAlerts, readRules, ruleAddress,
} from './alerts/active.js';
import { routing } from './alerts/routing.js';
import { addRules, ruleDetail, ruleGraph, ruleList } from './alerts/rules.js';
import { createSilence, silenceAddress, silenceDetail, silenceList, silencePath } from './alerts/silences.js';

/** @typedef {import('../core/api.js').Json} Json */

const FIRING = '/console/alerts?state=firing';
const COUNT_MILLIS = 10_000;
const NAMED_MAX = 3;

const firing = { count: 0, dueAt: 0 };

/** The alerts that are neither silenced nor inhibited. @returns {Promise<Json[]>} */
export async function readFiring() {
  const all = await get('/api/v2/alerts', { silenced: false, inhibited: false });
  firing.count = all.length;
  return all;
}

/** The number of firing alerts. The shell draws it every second; an old number is read again for the next time. */
export function firingBadge() {
  if (Date.now() > firing.dueAt && may('alerts:read') && !document.hidden) {
    firing.dueAt = Infinity;
    // A failed read leaves the last number.
    readFiring().catch(() => {}).finally(() => { firing.dueAt = Date.now() + COUNT_MILLIS; });
  }
  return firing.count === 0 ? nothing
    : html`<a class="badge state firing" href=${FIRING}>${number(firing.count)} firing</a>`;
}

/** The alerts of a page; the badge follows them at once. */
async function read() {
  const all = await readAlerts();
  firing.count = all.alerts.filter((alert) => alert.state === 'firing').length;
  return all;
}

/** @param {() => Promise<unknown>} content @param {() => unknown} [actions] */
const tab = (content, actions) => async () => html`${sectionHeading(alerts, actions?.())}${await content()}`;

/** @type {import('../core/router.js').View} */
async function silence({ name }) {
  const silenced = (await read()).alerts.filter((alert) => alert.status?.silencedBy.includes(name));
  return silenceDetail(name, alertTable('Alerts', silenced, empty('No firing alert is silenced by it.')));
}

/** @type {import('../core/router.js').Section} */
export const alerts = {
  name: 'alerts', title: 'Alerts', system: 'alerts', manual: 'alerts',
  icon: 'M6 16V10a6 6 0 0 1 12 0v6l2 2H4zM10 21h4',
  purpose: 'The rules of Prometheus, with the routes and silences of Alertmanager.',
  pages: [
    { path: '', tab: 'Active', view: tab(() => read().then(alertList)) },
    { path: 'active/:fingerprint', view: ({ fingerprint }) => alertDetail(fingerprint, ruleGraph) },
    { path: 'rules', tab: 'Rules', view: tab(ruleList, addRules) },
    { path: 'rules/:file/:group/:name', view: ruleDetail },
    { path: 'silences', tab: 'Silences',
      view: tab(silenceList, () => createSilence('Create silence', 'primary', query('filter'))) },
    { path: 'silences/:name', view: silence },
    { path: 'routing', tab: 'Routing', view: tab(routing) },
  ],
  // Templates that were written for Alertmanager append its addresses to `.ExternalURL`.
  moved() {
    const [, page, name, rest] = /^#\/(alerts|silences)(?:\/([\w-]+))?\/?(?:\?(.*))?$/.exec(location.hash) ?? [];
    const given = new URLSearchParams(rest);
    const receiver = given.get('receiver')?.replace(/\\(.)/g, '$1');
    if (page === 'alerts') return withQuery('/console/alerts', { receiver });
    if (name && name !== 'new') return silenceAddress(name);
    return page && withQuery('/console/alerts/silences', { filter: name && given.get('filter') });
  },
  async attention() {
    const [all, rules] = await Promise.all([readFiring(), readRules({ exclude_alerts: true })]);
    const failed = rules.filter((rule) => rule.health === 'err');
    return [
      ...all.length > NAMED_MAX ? [{ text: `${number(all.length)} alerts are firing`, href: FIRING }]
        : all.map((alert) => ({ href: alertAddress(alert),
          text: [`${nameOf(alert)} is firing`, alert.annotations.summary].filter(Boolean).join(': ') })),
      ...failed.length > NAMED_MAX
        ? [{ text: `${failed.length} rules fail`, href: '/console/alerts/rules?state=failed' }]
        : failed.map((rule) => ({ text: `The rule ${rule.name} fails: ${rule.lastError}`, href: ruleAddress(rule) })),
    ];
  },
  async search(text) {
    const [{ alerts: all, rules }, found] = await Promise.all([readAlerts(), find(silencePath(text))]);
    return [
      ...rules.filter((rule) => begins(rule.name, text))
        .map((rule) => ({ text: `Rule ${rule.name}`, href: ruleAddress(rule) })),
      ...all.filter((alert) => alert.fingerprint === text || (!alert.rule && begins(nameOf(alert), text)))
        .map((alert) => ({ text: `Alert ${nameOf(alert)}`, href: alertAddress(alert) })),
      found && { text: `Silence ${text}`, href: silenceAddress(text) },
    ];
  },
};
