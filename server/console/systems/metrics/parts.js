/** The parts that Metrics and Alerts share: labels, long tables, and the graph of a query. */
import { get, withQuery } from '../../core/api.js';
import { chart } from '../../core/chart.js';
import { here, query } from '../../core/router.js';
import { empty, html, nothing, notice, number, table, tabs } from '../../core/ui.js';

/** @typedef {import('../../core/api.js').Json} Json */

const PAGE = 25;
const POINTS = 240;
const LINES_MAX = 20;

/** The ranges of a graph, in seconds. @type {Record<string, number>} */
const RANGES = { '5m': 300, '15m': 900, '1h': 3600, '6h': 21_600, '1d': 86_400, '7d': 604_800, '30d': 2_592_000,
  '1y': 31_536_000 };

/** @param {string} expr */
export const queryAddress = (expr) => withQuery('/console/metrics', { expr, range: query('range') });

/** A label's name as PromQL and matchers write it. @param {string} name */
export const quoted = (name) => (/^[a-zA-Z_]\w*$/.test(name) ? name : JSON.stringify(name));

/** @param {Record<string, string>} labels */
export const pairs = (labels) => Object.entries(labels)
  .map(([name, value]) => `${quoted(name)}=${JSON.stringify(value)}`);

/** @param {string[]} texts */
export const chips = (texts) => html`<span class="chips">${texts.map((text) => html`<code>${text}</code> `)}</span>`;

/** Whether one of the texts has the words of the filter `q`. @param {unknown[]} texts */
export const passes = (...texts) => texts.flat().join(' ').toLowerCase().includes(query('q').toLowerCase());

/**
 * One page of a table; the API of Prometheus has no cursors.
 * @param {Parameters<typeof table>} all
 */
export function paged(...[label, columns, rows, none]) {
  const cursor = `${label.toLowerCase().replaceAll(' ', '_')}_cursor`;
  const asked = Number(query(cursor));
  const start = asked > 0 && asked < rows.length ? asked : 0;
  const end = Math.min(start + PAGE, rows.length);
  const button = (/** @type {string} */ text, /** @type {number} */ at) => html`
    <a class="button" href=${here({ [cursor]: at > 0 ? String(at) : '' })}>${text}</a>`;
  return html`${table(label, columns, rows.slice(start, end), none)}${rows.length > PAGE ? html`<div class="row end">
    <span class="quiet">${start + 1}–${end} of ${number(rows.length)}</span>
    ${start > 0 ? button('Previous page', start - PAGE) : nothing}
    ${end < rows.length ? button('Next page', end) : nothing}</div>` : nothing}`;
}

const range = () => (Object.hasOwn(RANGES, query('range')) ? query('range') : '15m');

export const rangeChoice = () => html`<div class="ranges">${tabs(
  Object.keys(RANGES).map((text) => ({ text, href: here({ range: text }) })), here({ range: range() }),
  'Range')}</div>`;

/** The seconds between two points of a graph. */
export const stepSeconds = () => Math.ceil(RANGES[range()] / POINTS);

/**
 * The lines of a matrix, each named by the labels that tell it from the others.
 * @param {Json[]} matrix @param {number} step the most seconds between two points that a line joins
 * @returns {import('../../core/chart.js').Series[]}
 */
export const linesOf = (matrix, step) => matrix.slice(0, LINES_MAX).map(({ metric, values = [] }) => {
  const own = Object.entries(metric).filter(([name, value]) => matrix.some((one) => one.metric[name] !== value));
  /** @type {[number, number][]} */
  const points = [];
  for (const [i, [at, value]] of values.entries()) {
    if (i > 0 && at - values[i - 1][0] > step * 1.5) points.push([(at - step) * 1000, NaN]);
    points.push([at * 1000, Number(value)]);
  }
  return { label: pairs(Object.fromEntries(own)).join(', ') || metric.__name__ || 'value', points };
});

/**
 * The graph of a query over the range of the address.
 * @param {string} expr @param {{end?: number, threshold?: number}} [options] the end in seconds since 1970
 */
export async function graph(expr, { end = Date.now() / 1000, threshold } = {}) {
  const step = stepSeconds();
  const { data, warnings = [] } = await get('/api/v1/query_range',
    { query: expr, start: end - RANGES[range()], end, step, limit: LINES_MAX + 1 });
  const series = linesOf(data.result, step);
  const times = series.flatMap(({ points }) => points.map(([at]) => at));
  if (times.length === 0) {
    return empty(data.result.length === 0 ? 'No samples in this range.'
      : 'A native histogram has no line. Graph its histogram_quantile or histogram_count.');
  }
  if (threshold !== undefined) {
    series.push({ label: 'threshold', points: [[Math.min(...times), threshold], [Math.max(...times), threshold]] });
  }
  const notes = warnings.filter((/** @type {string} */ text) => !text.includes('truncated'));
  if (data.result.length > LINES_MAX) notes.push(`The graph has only the first ${LINES_MAX} series.`);
  return html`<div class="graph">${chart(`Graph of ${expr}`, { series })}</div>
    ${notes.map((/** @type {string} */ text) => notice(text, 'warn'))}`;
}
