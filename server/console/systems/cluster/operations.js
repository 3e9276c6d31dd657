/** The actions that change a cluster. */
import { send, withQuery } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { counted } from '../../core/ui.js';

/** @typedef {import('../../core/api.js').Json} Json */

const grant = 'cluster:operate';
const SPLITTABLE = ['money', 'live', 'queue'];

const handOver = () => action({
  label: 'Hand over', grant, about: 'The node that serves this page gives its leaderships to other nodes.',
  async run() {
    const { partitions } = await send('POST', '/v1/cluster/handover');
    const kept = partitions.filter((/** @type {Json} */ one) => one.role === 'leading').length;
    return kept > 0 ? { message: `This node still leads ${counted(kept, 'partition')}.`, tone: 'warn' }
      : { message: 'This node leads no partition.' };
  },
});

const rebalance = () => action({
  label: 'Rebalance', grant, about: 'Moves replicas until every node has equally many. Requests go on meanwhile.',
  async run() {
    const { moves } = await send('POST', '/v1/cluster/rebalance');
    return { tone: '', message: moves.length === 0 ? 'No replica has to move.'
      : `The rebalance has begun, with ${counted(moves.length, 'move')}.` };
  },
});

const finishUpgrade = () => action({
  label: 'Finish upgrade', grant,
  about: 'Raises the format to the newest that all nodes read. No node can then return to an older release.',
  async run() {
    const { format, held_back_by: older } = await send('POST', '/v1/cluster/format');
    return older ? { message: `The format stays ${format}. Upgrade these nodes: ${older.join(', ')}.`, tone: 'warn' }
      : { message: `The cluster writes format ${format}.` };
  },
});

/** @param {Json} plan the answer of the dry run @returns {import('../../core/forms.js').Action} */
const confirmSplit = ({ group, count, helps, reason, rows_percent: rows, crossing_percent: crossing }) => ({
  label: helps === false ? 'Split anyway' : 'Confirm split', grant, style: 'danger',
  about: [`${group} gets ${count} partitions.`,
    rows && `Their shares of the rows are ${rows.join('%, ')}%.`,
    crossing !== undefined && `Of the recent transfers, ${crossing}% would cross partitions.`,
    reason && `The split ${helps ? 'helps' : 'does not help'}: ${reason}.`,
    'A split cannot be undone.'].filter(Boolean).join(' '),
  // Without this field, a double click on the dry run could confirm the split.
  fields: [{ name: 'repeated', label: `Type "${group}" to confirm` }],
  async run({ repeated }) {
    if (repeated !== group) throw invalid('repeated', 'This is not the name of the group.');
    await send('POST', '/v1/cluster/partitions', { group, count });
    return { message: 'The split is requested. This page shows its progress.', tone: '' };
  },
});

/** @param {Json[]} groups */
const split = (groups) => action({
  label: 'Split', grant, about: 'Doubles the partitions of a group. A dry run comes first, and changes nothing.',
  fields: [{ name: 'group', label: 'Group',
    options: groups.map(({ name, partitions }) => [name, `${name}: ${counted(partitions, 'partition')}`]) }],
  async run({ group }) {
    const count = 2 * groups.find(({ name }) => name === group).partitions;
    return { next: confirmSplit(await send('POST', '/v1/cluster/partitions?dry_run=true', { group, count })) };
  },
});

/** @param {Json[]} nodes */
const removeNode = (nodes) => action({
  label: 'Remove node', grant, style: 'danger', about: 'A dry run comes first, and changes nothing.',
  fields: [{ name: 'node', label: 'Node', options: nodes.map(({ name }) => name) },
    { name: 'force', label: 'Force it, even if too few nodes or too little memory are left', type: 'checkbox' }],
  async run(values) {
    const path = withQuery('/v1/cluster/remove', values);
    const { moves } = await send('POST', withQuery(path, { dry_run: true }));
    return { next: {
      label: 'Confirm removal', grant, style: 'danger',
      about: `Node ${values.node} leaves the cluster and exits, after ${counted(moves.length, 'move')}.`,
      run: () => send('POST', path).then(() => ({ message: `Node ${values.node} is leaving.`, tone: '' })),
    } };
  },
});

/** @param {Json} state of the cluster @param {Json} info of this node */
export function operations({ nodes, replicas }, info) {
  const groups = info.groups.filter((/** @type {Json} */ group) => SPLITTABLE.includes(group.name));
  return [...nodes.length > 1 ? [handOver(), finishUpgrade()] : [], ...groups.length > 0 ? [split(groups)] : [],
    ...nodes.length > 1 && replicas > 0 ? [rebalance(), removeNode(nodes)] : []];
}
