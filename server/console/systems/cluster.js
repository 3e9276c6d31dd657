/** Nodes by partitions, and the load and the budgets of this node. */
import { get, url } from '../core/api.js';
import { chart } from '../core/chart.js';
import { between, ticks } from '../core/live.js';
import { session } from '../core/session.js';
import {
  badge, bytes, card, columns, counted, empty, figures, html, id, link, notice, number, sectionHeading, table,
} from '../core/ui.js';
import { operations } from './cluster/operations.js';

/** @typedef {import('../core/api.js').Json} Json */

const LAG_MICROS = 1_000_000;

/** The address below which each kind of holder of memory has its page. @type {Record<string, string>} */
const HOLDER_PAGES = {
  leaderboard: 'leaderboards', hotel: 'hotels/hotels', topic: 'queue/topics', 'consumer group': 'queue/groups',
};

/** What each state of a split means for clients. @type {Record<string, string>} */
const SPLIT_STATES = {
  draining: 'waits for open transfers, and requests wait for it', forking: 'starts the new partitions',
  waiting: 'will be tried again', failed: 'has failed, and nothing has changed',
};

/** @param {Json} split */
const splitText = ({ group, count, state, detail }) => `The split of ${group} into ${count} partitions ${
  SPLIT_STATES[state] ?? 'is being prepared'}${detail ? `: ${detail}` : ''}`;

/**
 * Whether every Raft group keeps its quorum without a node, by the rule of `windlass cluster can-stop`.
 * @param {Json} state of the cluster @param {string} stopped
 */
function canStop(state, stopped) {
  const others = state.nodes.filter((/** @type {Json} */ node) => node.up && node.name !== stopped);
  const obstacleIn = (/** @type {Json} */ { partition, leader, replicas, missing }) => {
    const name = partition ? `partition ${partition}` : 'the placement';
    const left = others.filter((/** @type {Json} */ one) => replicas.includes(one.name) && !missing.includes(one.name));
    if (!leader) return `${name} has no leader`;
    return 2 * left.length <= replicas.length && `${name} would have ${left.length} of ${replicas.length} replicas`;
  };
  const obstacle = state.partitions.length === 0 ? 'the node is starting'
    : [...state.partitions, state.placement].filter(Boolean).map(obstacleIn).find(Boolean);
  return obstacle ? html`${badge('no', 'warn')} <span class="quiet">${obstacle}</span>` : badge('yes', 'good');
}

/** @param {Json} state @param {Json} info of this node */
function partitions(state, info) {
  const own = (/** @type {Json[]} */ all, /** @type {Json} */ row) => all
    .find((one) => one.partition === row.partition);
  return table('Partitions', [
    { label: 'Partition', cell: (row) => id(row.partition) },
    { label: 'Group', cell: (row) => row.group },
    ...state.nodes.map((/** @type {Json} */ { name, up }) => ({
      label: `Node ${name}`,
      cell(/** @type {Json} */ row) {
        if (!row.replicas.includes(name)) return undefined;
        if (!up) return badge('down');
        if (row.missing.includes(name)) return badge('sick');
        return badge(row.leader === name ? 'leader' : 'follower');
      },
    })),
    { label: 'Position here', number: true, cell: (row) => id(own(info.partitions, row)?.position) },
    { label: 'Lag here, ms', number: true,
      cell: (row) => number(own(ticks.at(-1)?.replicas ?? [], row)?.lag_micros / 1000, 1) },
  ], state.partitions);
}

async function nodesPage() {
  const [state, info] = await Promise.all([get('/v1/cluster'), get('/v1/info')]);
  const count = (/** @type {(row: Json) => boolean} */ test) => state.partitions.filter(test).length;
  const health = (/** @type {Json} */ { name, up }) => {
    if (!up) return 'down';
    return count((row) => row.missing.includes(name)) > 0 ? 'sick' : 'up';
  };
  return html`${sectionHeading(cluster, operations(state, info))}
  ${state.rebalancing ? notice(`A rebalance is running: ${counted(state.moves.length, 'move')} left.`, 'warn') : ''}
  ${state.splits.map((/** @type {Json} */ split) => (
    notice(`${splitText(split)}.`, split.state === 'failed' ? 'bad' : 'warn')))}
  ${info.partitions.map((/** @type {Json} */ row) => row.failure
    && notice(`This node's replica of partition ${row.partition} has failed: ${row.failure}`, 'bad'))}
  ${card('Nodes', table('Nodes', [
    { label: 'Node', cell: (node) => `${node.name}${node.name === info.node_id ? ' (this one)' : ''}` },
    { label: 'Status', cell: (node) => badge(node.leaving ? 'leaving' : health(node)) },
    { label: 'Version', cell: (node) => node.version },
    { label: 'Zone', cell: (node) => node.zone },
    { label: 'Replicas', number: true, cell: (node) => count((row) => row.replicas.includes(node.name)) },
    { label: 'Leaders', number: true, cell: (node) => count((row) => row.leader === node.name) },
    { label: 'Can stop', cell: (node) => canStop(state, node.name) },
  ], state.nodes), link('/docs/upgrading', `Format ${state.format}`))}
  ${card('Partitions', partitions(state, info))}`;
}

/** The growth of a counter over all partitions of money. @param {Json} before @param {Json} now @param {string} name */
const growth = (before, now, name) => now.partitions.reduce((/** @type {number} */ sum, /** @type {Json} */ one) => {
  const earlier = before.partitions.find((/** @type {Json} */ other) => other.partition === one.partition);
  return sum + ((one[name] - earlier?.[name]) || 0);
}, 0);

/**
 * The latency in ms below which a share of the answers between two histograms lies; NaN without answers.
 * @param {{micros: number, count: number}[]} before @param {{micros: number, count: number}[]} now cumulative
 * @param {number} share
 */
function percentile(before, now, share) {
  const counts = now.map((bucket, i) => bucket.count - (before[i]?.count ?? 0));
  const wanted = (counts.at(-1) ?? 0) * share;
  if (wanted === 0) return NaN;
  const at = counts.findIndex((count) => count >= wanted);
  const [low, below] = at === 0 ? [0, 0] : [now[at - 1].micros, counts[at - 1]];
  return (low + (now[at].micros - low) * (wanted - below) / (counts[at] - below)) / 1000;
}

function loadPage() {
  const transfers = between((before, now, seconds) => growth(before, now, 'transfers') / seconds);
  const frames = between((before, now) => growth(before, now, 'events') / growth(before, now, 'frames'));
  const syncs = between((before, now) => growth(before, now, 'sync_nanos') / 1e6 / growth(before, now, 'syncs'));
  const latencies = ['HTTP', 'binary'].flatMap((port, i) => [50, 99].map((rank) => ({
    label: `${port} p${rank}`,
    points: between(
      (before, now) => percentile(before.ports[i].latencies ?? [], now.ports[i].latencies ?? [], rank / 100)),
  })));
  const lines = (/** @type {string} */ label, /** @type {import('../core/chart.js').Series[]} */ series) => (
    card(label, chart(`${label} in the last two minutes`, { series })));
  const ports = ticks.at(-1)?.ports ?? [];
  return html`${sectionHeading(cluster)}
  <p class="quiet">Transfers and commits are those of the partitions that this node leads.</p>
  ${figures({
    'Transfers a second': number(transfers.at(-1)?.[1]),
    'Peak in two minutes': number(Math.max(0, ...transfers.map(([, rate]) => rate))),
    'HTTP connections': number(ports[0]?.connections),
    'Binary connections': number(ports[1]?.connections),
  })}
  ${columns(lines('Transfers a second', [{ label: 'Transfers', points: transfers }]), lines('Latency, ms', latencies))}
  ${columns(lines('Events in a commit', [{ label: 'Events', points: frames }]),
    lines('Disk sync, ms', [{ label: 'Mean', points: syncs }]))}`;
}

/** A holder of memory, as a link to the page that can free it. @param {Json} holder */
function holderCell({ kind, name, tenant }) {
  const text = `${kind} ${name || tenant}`;
  const list = tenant === session.caller?.tenant && name && HOLDER_PAGES[kind];
  return list ? link(`/console/${list}${url`/${name}`}`, text) : text;
}

async function budgetsPage() {
  const { memory, disk } = await get('/v1/info');
  return html`${sectionHeading(cluster)}
  ${figures({ Heap: bytes(memory.heap_bytes), Data: bytes(memory.data_bytes),
    'Limit for data': bytes(memory.data_limit_bytes), 'Free disk': bytes(disk.free_bytes),
    'Disk reserve': bytes(disk.reserve_bytes) })}
  ${card('Largest holders of memory', table('Largest holders', [
    { label: 'Holder', cell: holderCell },
    { label: 'System', cell: (row) => row.system },
    { label: 'Tenant', cell: (row) => row.tenant },
    { label: 'Memory', number: true, cell: (row) => bytes(row.bytes) },
    { label: 'To free it', cell: (row) => row.remedy },
  ], memory.largest_holders, empty('None to show. Only a key that runs the cluster sees them.')))}
  ${card('Memory budgets of this node', table('Memory budgets', [
    { label: 'Budget', cell: (row) => row.name },
    { label: 'Share used',
      cell: (row) => html`<progress aria-label=${row.name} max=${row.limit_bytes}
        value=${row.used_bytes}></progress>` },
    { label: 'Used', number: true, cell: (row) => bytes(row.used_bytes) },
    { label: 'Reserve', number: true, cell: (row) => bytes(row.reserve_bytes) },
    { label: 'Limit', number: true, cell: (row) => bytes(row.limit_bytes) },
  ], memory.parts))}`;
}

async function attention() {
  const [state, info] = await Promise.all([get('/v1/cluster'), get('/v1/info')]);
  /** @type {(rows: Json[], text: (row: Json) => string | false, page?: string) => {text: string, href: string}[]} */
  const say = (rows, text, page = '') => rows.map(text).flatMap(
    (one) => (one ? [{ text: one, href: `/console/cluster${page}` }] : []));
  return [
    ...say(state.nodes, (node) => !node.up && `Node ${node.name} is down`),
    ...say(state.nodes, ({ name, up }) => {
      const sick = state.partitions.filter((/** @type {Json} */ row) => row.missing.includes(name));
      return up && sick.length > 0 && `Node ${name} has ${counted(sick.length, 'sick replica')}`;
    }),
    ...say(state.splits, splitText),
    ...say(state.partitions, (row) => !row.leader && `Partition ${row.partition} has no leader`),
    ...say(info.partitions, (row) => row.failure && `Partition ${row.partition} has failed: ${row.failure}`),
    ...say(ticks.at(-1)?.replicas ?? [], (row) => row.lag_micros > LAG_MICROS
      && `Partition ${row.partition} lags by ${number(row.lag_micros / 1e6)} s on this node`),
    ...say(info.refusing_writes, (row) => `${row.system} refuses writes: ${row.detail}`, '/budgets'),
  ];
}

/** @type {import('../core/router.js').Section} */
export const cluster = {
  name: 'cluster', title: 'Cluster', system: 'cluster', manual: 'cluster',
  icon: 'M4 4h16v6H4zM4 14h16v6H4zM8 7h.01M8 17h.01',
  purpose: 'The nodes, and the replicas of each partition on them.',
  pages: [
    { path: '', tab: 'Nodes', view: nodesPage },
    { path: 'load', tab: 'Load', view: loadPage, seconds: 1 },
    { path: 'budgets', tab: 'Memory and disk', view: budgetsPage },
  ],
  attention,
};
