/** Alerting and recording rules. */
import { Problem, find, send, url } from '../../core/api.js';
import { action, filters, invalid, warned } from '../../core/forms.js';
import { query } from '../../core/router.js';
import { badge, card, code, empty, facts, heading, html, link, notice, part, time } from '../../core/ui.js';
import { chips, graph, paged, pairs, passes, queryAddress, rangeChoice } from '../metrics/parts.js';
import {
  alertTable, annotationFacts, readAlerts, readRules, ruleAddress, severityBadge, stateBadge,
} from './active.js';

/** @typedef {import('../../core/api.js').Json} Json */

const RULES = '/console/alerts/rules';
const COMPARISON = /^([^#]*[^\s=!<>#])\s*(?:[<>]=?|[=!]=)\s*(-?\d+(?:\.\d+)?(?:e[+-]?\d+)?)\s*$/;
const EXAMPLE = `groups:
  - name: targets
    rules:
      - alert: TargetDown
        expr: up == 0
        for: 1m
        labels: {severity: critical}`;

const filePath = (/** @type {string} */ name) => url`/v1/alert-rules/${name}`;
const stateOf = (/** @type {Json} */ rule) => (rule.health === 'err' ? 'failed' : rule.state ?? 'recording');
const ruleBadge = (/** @type {Json} */ rule) => (
  /firing|pending/.test(stateOf(rule)) ? stateBadge(rule.state) : badge(stateOf(rule)));

/** @param {number} seconds */
function duration(seconds) {
  if (seconds % 3600 === 0) return `${seconds / 3600}h`;
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}

export const addRules = () => action({
  label: 'Add rules', grant: 'alerts:operate', style: 'primary',
  fields: [{ name: 'name', label: 'File name' },
    { name: 'rules', label: 'Rules', type: 'textarea', value: EXAMPLE, hint: 'A rule file of Prometheus' }],
  async run({ name, rules }) {
    if (await find(filePath(name))) throw invalid('name', 'A file has this name already.');
    const answer = await send('PUT', filePath(name), rules, { 'Content-Type': 'application/yaml' }).catch((error) => {
      throw error instanceof Problem && error.status === 400 ? invalid('rules', error.message) : error;
    });
    return warned(answer, 'The rules are added.');
  },
});

export async function ruleList() {
  const all = await readRules({ exclude_alerts: true });
  const states = ['failed', 'firing', 'pending', 'inactive', 'recording'];
  const rows = all.filter((rule) => ['', stateOf(rule)].includes(query('state'))
    && passes(rule.name, rule.query, rule.file, rule.group))
    .sort((one, other) => states.indexOf(stateOf(one)) - states.indexOf(stateOf(other)));
  return card('', html`${filters([
    { name: 'q', label: 'Name, query or file', type: 'search' },
    { name: 'state', label: 'State', options: [['', 'any'], ...states] },
  ])}${paged('Rules', [
    { label: 'Rule', cell: (rule) => link(ruleAddress(rule), rule.name) },
    { label: 'State', cell: ruleBadge },
    { label: 'Severity', cell: (rule) => severityBadge(rule.labels.severity) },
    { label: 'Query', cell: (rule) => html`<code class="prose">${rule.query}</code>
      ${rule.lastError && html`<p class="error">${rule.lastError}</p>`}` },
    { label: 'File', cell: (rule) => rule.file },
  ], rows, empty(all.length > 0 ? 'Nothing matches.' : 'No rules yet. Add a rule file of Prometheus as it is.'))}`);
}

/**
 * Splits a query whose outermost operation is a comparison with a number. The whole query has samples only while
 * it holds; its left side also shows how near the threshold is.
 * @param {string} expr @returns {{expr: string, threshold?: number}}
 */
function split(expr) {
  const [, left, limit] = COMPARISON.exec(expr) ?? [];
  let outer = left?.replace(/"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|`[^`]*`/g, '').replace(/\{[^}]*\}/g, '');
  while (/\([^()]*\)/.test(outer ?? '')) outer = outer.replace(/\([^()]*\)/g, ' ');
  return !left || /[<>=]|\b(and|or|unless)\b/i.test(outer) ? { expr } : { expr: left, threshold: Number(limit) };
}

/** @param {Json} rule */
export async function ruleGraph(rule) {
  const { expr, threshold } = rule.type === 'alerting' ? split(rule.query) : { expr: rule.query };
  return card('Graph', html`${code(rule.query)}${await part(() => graph(expr, { threshold }))}
    <p>${link(queryAddress(expr), 'Open in Metrics')}</p>`, rangeChoice());
}

/** @type {import('../../core/router.js').View} */
export async function ruleDetail({ file, group, name }) {
  const { rules, alerts } = await readAlerts();
  // The rules of a group may share a name, with one threshold for each severity.
  const namesakes = rules.filter((rule) => rule.file === file && rule.group === group && rule.name === name);
  if (namesakes.length === 0) throw new Problem(404, `The file ${file} has no rule ${name}.`);
  const remove = action({
    label: 'Delete file', grant: 'alerts:operate', style: 'danger',
    about: `Deletes ${file} with all its rules (${rules.filter((rule) => rule.file === file).length}).`,
    run: () => send('DELETE', filePath(file)).then(() => ({ message: 'The file is deleted.', href: RULES })),
  });
  return html`${heading(name, { parents: [{ text: 'Rules', href: RULES }], actions: remove })}
  ${await Promise.all(namesakes.map(async (rule, i) => html`
    ${rule.lastError && notice(rule.lastError, 'bad')}
    ${card('Rule', html`${facts({
    State: ruleBadge(rule), File: file, Group: `${group}, evaluated every ${duration(rule.interval)}`,
    'Pending for': rule.duration ? duration(rule.duration) : '',
    'Keeps firing for': rule.keepFiringFor ? duration(rule.keepFiringFor) : '',
    Labels: pairs(rule.labels).length > 0 ? chips(pairs(rule.labels)) : '',
    Annotations: pairs(rule.annotations ?? {}).length > 0 ? annotationFacts(rule.annotations) : '',
    'Last evaluation': rule.health === 'unknown' ? 'not yet' : time(rule.lastEvaluation),
  })}`)}
    ${await ruleGraph(rule)}
    ${rule.type === 'alerting' ? card('Alerts', alertTable(`Alerts ${i + 1}`, alerts.filter((one) => one.rule === rule),
    empty('The rule has no alert now.'))) : ''}`))}`;
}
