/** Queries, the list of metrics, and the history of the nodes. */
import { Problem, get, withQuery } from '../../core/api.js';
import { filters, input } from '../../core/forms.js';
import { go, here, query, refresh } from '../../core/router.js';
import { badge, card, columns, empty, html, id, link, nothing, notice, part, source, time } from '../../core/ui.js';
import { chart } from '../../core/chart.js';
import { editor, selector } from './editor.js';
import { chips, graph, linesOf, paged, pairs, passes, queryAddress, rangeChoice, stepSeconds } from './parts.js';

/** @typedef {import('../../core/api.js').Json} Json */

const NAMES_MAX = 20_000;
const ROWS_MAX = 500;

/** The names of metrics. @param {string} [match] a selector of their series @returns {Promise<Json>} */
export const names = (match, limit = NAMES_MAX) => get('/api/v1/label/__name__/values', { 'match[]': match, limit });

/** The query that shows a metric best. @param {string} name @param {string} [type] */
function firstQuery(name, type) {
  const rate = `rate(${selector(name)}[5m])`;
  if (type === 'histogram' && name.endsWith('_bucket')) return `histogram_quantile(0.99, sum by (le) (${rate}))`;
  return type === 'counter' || (type !== 'gauge' && /_(total|count|sum)$/.test(name)) ? rate : selector(name);
}

/** @param {string[]} all */
async function metricList(all) {
  const { data } = await get('/api/v1/metadata', { limit: NAMES_MAX });
  const metadata = new Map(Object.entries(data));
  const rows = all.map((name) => (
    { name, ...(metadata.get(name) ?? metadata.get(name.replace(/_(total|bucket|count|sum)$/, '')))?.[0] }));
  return card('All metrics', html`${filters([{ name: 'q', label: 'Name or description', type: 'search' }])}
    ${paged('Metrics', [
    { label: 'Name', cell: ({ name, type }) => html`
        <a href=${queryAddress(firstQuery(name, type))}><code>${name}</code></a>` },
    { label: 'Type', cell: (row) => row.type && badge(row.type) },
    { label: 'Description', cell: (row) => html`<span class="prose">${row.help}</span>` },
  ], rows.filter((row) => passes(row.name, row.help)), all.length > 0 ? empty('Nothing matches.') : empty(
    'No metrics yet. Scrape an exporter, or send samples by remote_write or OTLP.',
    link('/console/metrics/jobs', 'Add a scrape job')))}`);
}

/** @param {Json} series an item of a vector, or of a matrix: then its last sample */
function sampleOf({ value, histogram, values, histograms }) {
  const [at, sample] = value ?? histogram ?? (values ?? histograms).at(-1);
  return { at: at * 1000, text: typeof sample === 'string' ? sample : `count ${sample.count}, sum ${sample.sum}` };
}

/** The graph and the table of a query. @param {string} expr */
async function result(expr) {
  const end = (Date.parse(query('end')) || Date.now()) / 1000;
  const path = withQuery('/api/v1/query', { query: expr, time: query('end') && end });
  const answer = await get(path, { limit: ROWS_MAX });
  const { resultType: type, result: found } = answer.data;
  const rows = ['vector', 'matrix'].includes(type) ? found : [{ metric: {}, value: found }];
  let picture;
  if (type === 'matrix') {
    picture = card('Graph', html`<div class="graph">
      ${chart(`Samples of ${expr}`, { series: linesOf(found, Infinity) })}</div>`);
  } else if (type !== 'string') {
    picture = card('Graph', await part(() => graph(expr, { end })), rangeChoice());
  }
  return html`${picture}${card('Table', html`
    ${[...answer.warnings ?? [], ...answer.infos ?? []].map((text) => notice(text, 'warn'))}
    ${paged('Series', [
    { label: 'Series', cell: ({ metric: { __name__: name, ...labels } }) => html`
        ${name || Object.keys(labels).length === 0 ? id(name ?? '{}') : nothing} ${chips(pairs(labels))}` },
    ...type === 'matrix' ? [{ label: 'Last sample', cell: (/** @type {Json} */ row) => time(sampleOf(row).at) }] : [],
    { label: 'Value', number: true, cell: (row) => sampleOf(row).text },
  ], rows, empty('No series has a value at this time.'))}`, html`<span class="quiet">${time(end * 1000)}</span>`)}
  ${source(path, answer)}`;
}

/** @param {SubmitEvent} event */
function run(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  const [expr, local] = ['expr', 'end'].map((name) => String(data.get(name)).trim());
  const address = here({ expr, end: local && new Date(local).toISOString(), q: '', series_cursor: '' });
  if (address === here({})) refresh();
  else go(address);
}

export async function explore() {
  const expr = query('expr');
  const { data: all } = await names();
  let content;
  let error;
  try {
    content = await (expr ? result(expr) : metricList(all));
  } catch (failure) {
    if (!expr || !(failure instanceof Problem) || failure.status === 0) throw failure;
    error = failure.message;
  }
  const end = Date.parse(query('end')) ? new Date(query('end')).toLocaleString('sv').replace(' ', 'T') : '';
  const until = { name: 'end', label: 'Until (empty is now)', type: 'datetime-local', value: end, optional: true };
  return html`${card('', html`<form class="stack" @submit=${run}>${editor({ expr, names: all, error })}
    <div class="row filters">
      ${input(until, 'query')}
      <button class="primary">Run query</button>
      ${expr && html`<a class="button" href="/console/metrics">All metrics</a>`}</div></form>`)}${content}`;
}

export async function nodeHistory() {
  const window = `${stepSeconds() + 60}s`;
  const cards = await Promise.all(Object.entries({
    'Events a second': `sum by (instance) (rate(windlass_events_total[${window}]))`,
    'HTTP latency, p99 in ms': '1000 * histogram_quantile(0.99, sum by (instance, le) '
      + `(rate(windlass_http_latency_seconds_bucket[${window}])))`,
    'CPU in percent': `100 * max by (instance) (avg_over_time(process_cpu_usage{job="windlass"}[${window}]))`,
    'Memory in MiB': 'sum by (instance) (jvm_memory_used_bytes{job="windlass"}) / 2^20',
  }).map(async ([title, expr]) => card(title, await part(() => graph(expr)), link(queryAddress(expr), 'Open query'))));
  return html`<div class="row spread"><p class="quiet">The nodes store their own metrics under tenant 0.</p>
    ${rangeChoice()}</div>${columns(...cards.slice(0, 2))}${columns(...cards.slice(2))}`;
}
