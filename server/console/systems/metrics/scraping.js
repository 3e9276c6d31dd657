/** Scrape jobs and their targets. */
import { find, get, getToEdit, send, url } from '../../core/api.js';
import { action, filters, invalid, warned, words } from '../../core/forms.js';
import { list } from '../../core/list.js';
import { query } from '../../core/router.js';
import { badge, card, code, empty, heading, html, link, notice, number, time } from '../../core/ui.js';
import { chips, paged, pairs, passes, queryAddress } from './parts.js';

/** @typedef {import('../../core/api.js').Json} Json */

const JOBS = '/console/metrics/jobs';

export const jobPath = (/** @type {string} */ name) => url`/v1/scrapes/${name}`;
export const jobAddress = (/** @type {string} */ name) => url`/console/metrics/jobs/${name}`;
export const isDown = (/** @type {Json} */ target) => target.health === 'down';

/** @param {string} [scrapePool] @returns {Promise<{activeTargets: Json[], discoveryErrors: Json[]}>} */
export const targets = async (scrapePool) => (await get('/api/v1/targets', { state: 'active', scrapePool })).data;

export const addJob = () => action({
  label: 'Add scrape job', grant: 'metrics:operate', style: 'primary',
  fields: [
    { name: 'name', label: 'Name' },
    { name: 'targets', label: 'Targets', hint: 'Such as db1:9100, db2:9100' },
    { name: 'metrics_path', label: 'Path', value: '/metrics' },
    { name: 'scheme', label: 'Scheme', options: ['http', 'https'] },
    { name: 'interval_seconds', label: 'Interval in seconds', type: 'number', value: 15 },
  ],
  async run({ name, ...job }) {
    if (await find(jobPath(name))) throw invalid('name', 'A job has this name already.');
    const answer = await send('PUT', jobPath(name), { ...job, targets: words(job.targets) });
    return { ...warned(answer, 'The job is added.'), href: jobAddress(name) };
  },
});

/** @param {Json} target */
function health({ health: state, lastError }) {
  return html`${badge(state)}${lastError && html`<p class="error prose">${lastError}</p>`}`;
}

/** @param {Json[]} rows @param {Json[]} discoveryErrors @param {unknown} none */
const targetTable = (rows, discoveryErrors, none) => html`
  ${discoveryErrors.map((one) => notice(`Discovery of ${one.scrapePool} fails: ${one.error}`, 'bad'))}
  ${paged('Targets', [
    { label: 'Target', cell: ({ labels: { job, instance }, scrapeUrl }) => html`
      ${link(queryAddress(`up{${pairs({ job: job ?? '', instance }).join(', ')}}`), instance)}
      <p class="quiet wide"><code>${scrapeUrl || 'the node\'s own meters'}</code></p>` },
    { label: 'Health', cell: health },
    { label: 'Labels', cell: ({ labels }) => chips(pairs(labels).filter((pair) => !pair.startsWith('instance='))) },
    { label: 'Last scrape', cell: (row) => (row.health === 'unknown' ? 'not yet' : time(row.lastScrape)) },
    { label: 'Took', number: true, cell: (row) => `${number(row.lastScrapeDuration * 1000)} ms` },
  ], rows.sort((one, other) => Number(isDown(other)) - Number(isDown(one))), none)}`;

export async function targetList() {
  const { activeTargets: all, discoveryErrors } = await targets();
  const rows = all.filter((one) => ['', one.health].includes(query('health'))
    && passes(pairs(one.labels), one.scrapeUrl, one.lastError));
  return card(`${number(all.filter((one) => one.health === 'up').length)} of ${number(all.length)} up`, html`${filters([
    { name: 'q', label: 'Label, URL or error', type: 'search' },
    { name: 'health', label: 'Health', options: [['', 'any'], 'up', 'down', 'unknown'] },
  ])}${targetTable(rows, discoveryErrors,
    empty(all.length > 0 ? 'Nothing matches.' : 'No targets yet. Add a scrape job for your exporters.'))}`);
}

const poolOf = (/** @type {Json} */ job) => job.job_name ?? job.name;
const isOfFile = (/** @type {Json} */ job) => job.source === 'prometheus-config';

export async function jobList() {
  const { activeTargets } = await targets();
  const summary = (/** @type {Json} */ job) => {
    const own = activeTargets.filter((one) => one.scrapePool === poolOf(job));
    const up = own.filter((one) => one.health === 'up').length;
    return badge(`${up} of ${own.length} up`, own.some(isDown) ? 'bad' : (up > 0 && 'good') || '');
  };
  return list({
    path: '/v1/scrapes', member: 'scrapes',
    none: empty('No scrape jobs yet. Add one, or upload a prometheus.yml.', link('/docs/scraping', 'How to scrape')),
    columns: [
      { label: 'Job', cell: (job) => link(jobAddress(job.name), job.name) },
      { label: 'Targets', cell: summary },
      { label: 'Interval', cell: (job) => job.scrape_interval ?? `${job.interval_seconds ?? 15}s` },
      { label: 'Defined by', cell: (job) => (isOfFile(job) ? 'prometheus.yml' : 'API') },
    ],
  });
}

/** @type {import('../../core/router.js').View} */
export async function jobDetail({ name }) {
  const { document: job, headers } = await getToEdit(jobPath(name));
  const { activeTargets, discoveryErrors } = await targets(poolOf(job));
  const remove = action({
    label: 'Delete', grant: 'metrics:operate', style: 'danger',
    about: `The node stops scraping the targets of ${name}. Their samples stay.`,
    run: () => send('DELETE', jobPath(name), undefined, headers)
      .then(() => ({ message: 'The job is deleted.', href: JOBS })),
  });
  return html`${heading(name, { parents: [{ text: 'Scrape jobs', href: JOBS }],
    ...isOfFile(job) ? { about: 'This job changes only by an upload of prometheus.yml.' } : { actions: remove } })}
  ${card('Targets', targetTable(activeTargets, discoveryErrors, empty('The job has found no target.')))}
  ${card('Configuration', code(JSON.stringify(job, null, 2)))}`;
}
