/** The alerts that fire or are pending. */
import { get, url } from '../../core/api.js';
import { filters } from '../../core/forms.js';
import { here, query } from '../../core/router.js';
import { badge, card, columns, empty, facts, heading, html, link, number, source, time } from '../../core/ui.js';
import { chips, paged, pairs, passes } from '../metrics/parts.js';
import { createSilence, silenceAddress } from './silences.js';

/** @typedef {import('../../core/api.js').Json} Json */

const STATES = ['firing', 'pending', 'silenced', 'inhibited'];

/** The usual values of the label `severity`, gravest first. @type {[RegExp, import('../../core/ui.js').Tone][]} */
const SEVERITIES = [[/^(critical|page|emergency|fatal)$/i, 'bad'], [/^(error|high|major)$/i, 'bad'],
  [/^(warning|warn|medium|minor|ticket)$/i, 'warn'], [/./, ''], [/^$/, '']];

const rankOf = (/** @type {string} */ severity) => SEVERITIES.findIndex(([words]) => words.test(severity));

/** @param {string} [severity] */
export const severityBadge = (severity) => severity && badge(severity, SEVERITIES[rankOf(severity)]?.[1]);

/** @param {string} state */
export const stateBadge = (state) => html`<span class="badge state ${state}">${state}</span>`;

/** @param {Json} rule */
export const ruleAddress = (rule) => url`/console/alerts/rules/${rule.file}/${rule.group}/${rule.name}`;

/** @param {Json} alert */
export const alertAddress = (alert) => (
  alert.fingerprint ? url`/console/alerts/active/${alert.fingerprint}` : ruleAddress(alert.rule));

/** @param {Json} alert */
export const nameOf = (alert) => alert.labels.alertname ?? 'Unnamed alert';

/** The rules of all groups. @returns {Promise<Json[]>} */
export const readRules = async (parameters = {}) => (await get('/api/v1/rules', parameters)).data.groups.flatMap(
  (/** @type {Json} */ { name, file, interval, rules }) => rules.map(
    (/** @type {Json} */ rule) => ({ ...rule, group: name, file, interval })));

/** @param {Json} alert of the API of Alertmanager */
function stateOf({ status }) {
  if (status.silencedBy.length > 0) return 'silenced';
  return status.inhibitedBy.length > 0 ? 'inhibited' : 'firing';
}

/** The rules, and the alerts with their `state` and `rule`. Alertmanager's API lacks those that are pending. */
export async function readAlerts() {
  const [sent, rules] = await Promise.all([get('/api/v2/alerts'), readRules()]);
  const ofRules = rules.flatMap((rule) => (rule.alerts ?? []).map((/** @type {Json} */ one) => ({ ...one, rule })));
  const byName = Map.groupBy(ofRules, nameOf);
  // A sent alert also has the external labels.
  const originOf = (/** @type {Json} */ alert) => byName.get(nameOf(alert))?.find(
    ({ labels }) => Object.keys(labels).every((name) => alert.labels[name] === labels[name]));
  /** @type {Json[]} */
  const alerts = [
    ...sent.map((/** @type {Json} */ alert) => ({ ...originOf(alert), ...alert, state: stateOf(alert), sent: alert })),
    ...ofRules.filter((one) => one.state === 'pending'),
  ];
  return { rules, alerts: alerts.sort((one, other) => STATES.indexOf(one.state) - STATES.indexOf(other.state)) };
}

/** @param {Json} alert @param {string} style */
const silence = (alert, style) => createSilence('Silence', style, pairs(alert.labels).join(', '));

/** @param {string} label @param {Json[]} alerts @param {unknown} [none] */
export const alertTable = (label, alerts, none) => html`<div class="alerts">${paged(label, [
  { label: 'State', cell: (row) => stateBadge(row.state) },
  { label: 'Alert', cell: (row) => html`${link(alertAddress(row), nameOf(row))}<p>${row.annotations.summary}</p>
    ${chips(pairs(row.labels).filter((pair) => !/^(alertname|severity)=/.test(pair)))}` },
  { label: 'Since', cell: (row) => time(row.startsAt ?? row.activeAt) },
  { label: '', cell: (row) => html`<div class="row">${row.state === 'silenced' ? '' : silence(row, 'small')}</div>` },
], alerts, none)}</div>`;

/** @param {Json} alert @returns {string[]} */
const receiversOf = (alert) => (alert.receivers ?? []).map((/** @type {Json} */ one) => one.name);

/** @param {Awaited<ReturnType<typeof readAlerts>>} read */
export function alertList({ alerts, rules }) {
  const rows = alerts.filter((one) => ['', one.state].includes(query('state'))
    && ['', ...receiversOf(one)].includes(query('receiver')) && passes(pairs(one.labels), one.annotations.summary));
  const groups = [...Map.groupBy(rows, (one) => one.labels.severity ?? '')]
    .sort(([one], [other]) => rankOf(one) - rankOf(other) || one.localeCompare(other));
  const tile = (/** @type {string} */ state) => {
    const count = alerts.filter((one) => one.state === state).length;
    const isChosen = query('state') === state;
    return html`<a class="card" href=${here({ state: isChosen ? '' : state })} aria-current=${isChosen}>
      <span class="figure">${number(count)}</span>
      <span>${count > 0 ? stateBadge(state) : badge(state, '')}</span></a>`;
  };
  const receivers = new Set([query('receiver'), ...alerts.flatMap(receiversOf)].filter(Boolean));
  if (alerts.length === 0) {
    return card('', empty('No alert is firing or pending.',
      link('/console/alerts/rules', rules.length > 0 ? 'See the rules' : 'Add the first rules')));
  }
  return html`<div class="states">${STATES.map(tile)}</div>
    ${filters([{ name: 'q', label: 'Label or summary', type: 'search' },
    { name: 'receiver', label: 'Receiver', options: [['', 'any'], ...receivers] }])}
    ${groups.map(([severity, own]) => html`<section class="card severity ${SEVERITIES[rankOf(severity)]?.[1]}-edge">
      <h2>${severity ? html`Severity ${severityBadge(severity)}` : 'No severity'}</h2>
      ${alertTable(`Severity ${severity}`, own)}</section>`)}
    ${groups.length > 0 ? '' : card('', empty('Nothing matches.', link('/console/alerts', 'Show all alerts')))}`;
}

/** A sender's text, as a link only if it is a web address. @param {string} text */
const linked = (text) => (/^https?:\/\/\S+$/.test(text) ? html`<a href=${text} rel="noreferrer">${text}</a>` : text);

/** @param {Record<string, string>} annotations */
export const annotationFacts = (annotations) => facts(
  Object.fromEntries(Object.entries(annotations).map(([name, text]) => [name, linked(text)])));

/** @param {string} fingerprint @param {(rule: Json) => Promise<unknown>} ruleGraph */
export async function alertDetail(fingerprint, ruleGraph) {
  const { alerts } = await readAlerts();
  const parents = [{ text: 'Alerts', href: '/console/alerts' }];
  const alert = alerts.find((one) => one.fingerprint === fingerprint);
  if (!alert) return html`${heading('Alert', { parents })}${card('', empty('This alert is not firing.'))}`;
  const { rule, status, annotations } = alert;
  const several = (/** @type {unknown[]} */ all) => (all.length > 0 ? all.map((one) => html`<p>${one}</p>`) : '');
  return html`${heading(html`${nameOf(alert)} ${stateBadge(alert.state)}`,
    { parents, about: annotations.summary, actions: silence(alert, 'primary') })}
  ${columns(card('Alert', facts({
    Severity: severityBadge(alert.labels.severity), Labels: chips(pairs(alert.labels)),
    'Firing since': time(alert.startsAt), Value: alert.value,
    ...rule ? { Rule: link(ruleAddress(rule), rule.name) } : { Source: linked(alert.generatorURL) },
    Receivers: link('/console/alerts/routing', receiversOf(alert).join(', ') || 'none: no route takes this alert'),
    'Silenced by': several(status.silencedBy.map((/** @type {string} */ one) => link(silenceAddress(one), one))),
    'Inhibited by': several(alerts.filter((one) => status.inhibitedBy.includes(one.fingerprint))
      .map((one) => link(alertAddress(one), nameOf(one)))),
  })), Object.keys(annotations).length > 0 ? card('Annotations', annotationFacts(annotations)) : '')}
  ${rule && await ruleGraph(rule)}${source('/api/v2/alerts', alert.sent)}`;
}
