/** The section Metrics. */
import { curl, find, withQuery } from '../core/api.js';
import { query } from '../core/router.js';
import { html, sectionHeading } from '../core/ui.js';
import { selector } from './metrics/editor.js';
import { explore, names, nodeHistory } from './metrics/explore.js';
import { queryAddress } from './metrics/parts.js';
import { addJob, isDown, jobAddress, jobDetail, jobList, jobPath, targetList, targets } from './metrics/scraping.js';

const HITS_MAX = 8;

/** @param {() => Promise<unknown>} content @param {() => unknown} [actions] */
const tab = (content, actions) => async () => html`${sectionHeading(metrics, actions?.())}${await content()}`;

/** @type {import('../core/router.js').Section} */
export const metrics = {
  name: 'metrics', title: 'Metrics', system: 'metrics', manual: 'metrics',
  icon: 'M4 4v16h16M8 15l4-5 3 3 5-7',
  purpose: 'Time series with the PromQL, scraping and remote_write of Prometheus.',
  pages: [
    { path: '', tab: 'Query', view: tab(explore), seconds: 15 },
    { path: 'targets', tab: 'Targets', view: tab(targetList, addJob) },
    { path: 'jobs', tab: 'Scrape jobs', view: tab(jobList, addJob) },
    { path: 'jobs/:name', view: jobDetail },
    { path: 'nodes', tab: 'Node history', view: tab(nodeHistory), seconds: 15 },
  ],
  moved: () => (location.pathname === '/graph'
    ? withQuery('/console/metrics', { expr: query('g0.expr'), range: query('g0.range_input') }) : undefined),
  command: () => curl('PUT', '/v1/scrapes/self',
    { targets: [location.host], ...location.protocol === 'https:' && { scheme: 'https' } }),
  async count() {
    // A node has its own metrics from the start; with them it would never look empty.
    const { data } = await names('{__name__=~".+", job!="windlass"}', 0);
    return { count: data.length, unit: ['metric', 'metrics'] };
  },
  async attention() {
    const { activeTargets, discoveryErrors } = await targets();
    const down = activeTargets.filter(isDown);
    const text = down.length === 1 ? `The target ${down[0].labels.instance} is down: ${down[0].lastError}`
      : `${down.length} targets are down`;
    return [
      ...down.length > 0 ? [{ text, href: '/console/metrics/targets?health=down' }] : [],
      ...discoveryErrors.length > 0 ? [{ text: 'Target discovery fails', href: '/console/metrics/targets' }] : [],
    ];
  },
  async search(text) {
    const { data, warnings } = /^[\w:]+$/.test(text) ? await names(`{__name__=~"${text}.*"}`, HITS_MAX)
      : await names(`{__name__=${JSON.stringify(text)}}`);
    return [
      ...data.map((/** @type {string} */ name) => ({ text: `Metric ${name}`, href: queryAddress(selector(name)) })),
      warnings && { text: 'More metrics may match.', href: '/console/metrics', isGap: true },
      await find(jobPath(text)) && { text: `Scrape job ${text}`, href: jobAddress(text) },
    ];
  },
};
