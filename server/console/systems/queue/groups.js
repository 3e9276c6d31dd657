/** Consumer groups: their lag, members and offsets. */
import { find, get, send } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { SEARCH, list } from '../../core/list.js';
import {
  badge, card, columns, empty, figures, heading, html, id, link, number, source, table, timeline,
} from '../../core/ui.js';
import { groupPage, groupPath, messagePage, topicPage } from './addresses.js';
import { offsetAt, partitionsOf, sum } from './read.js';

/** @typedef {import('../../core/api.js').Json} Json */

/** @param {Json[]} shares @returns {string[]} */
const topicsOf = (shares) => [...new Set(shares.map((share) => share.topic))];
const lagOf = (/** @type {Json[]} */ shares) => number(sum(shares, (share) => share.lag));

/** A group in a list, with its partitions. @param {Json} row */
export const withShares = async (row) => ({ ...row, shares: (await find(groupPath(row.group)))?.partitions ?? [] });

/** @type {import('../../core/ui.js').Column[]} */
export const GROUP_COLUMNS = [
  { label: 'Group', cell: (row) => link(groupPage(row.group), row.group) },
  { label: 'Lag', number: true, cell: (row) => lagOf(row.shares) },
  { label: 'State', cell: (row) => badge(row.state.endsWith('Rebalance') ? 'rebalancing' : row.state) },
  { label: 'Members', number: true, cell: (row) => row.member_count },
];

export const noGroups = () => empty('No consumer groups. A group appears with the first poll of a consumer.',
  link('/docs/queue#consumer-groups', 'How to consume'));

export const groupList = () => list({
  path: '/v1/groups', member: 'groups', filters: [SEARCH],
  none: noGroups(), extend: withShares,
  columns: [...GROUP_COLUMNS, { label: 'Topics',
    cell: (row) => topicsOf(row.shares).map((topic) => html`${link(topicPage(topic), topic)} `) }],
});

/** The new offset of one partition. @param {Record<string, Json>} values @param {Json} row */
function target({ topic, to, offset, time }, { partition, start_offset: start, end_offset: end }) {
  if (to === 'time') return offsetAt(topic, partition, time);
  if (to !== 'offset') return to;
  // The node takes any number, as Kafka does.
  if (offset < start || offset > end) throw invalid('offset', `Partition ${partition} takes ${start} to ${end}.`);
  return offset;
}

/** @param {string} group @param {string[]} topics */
const reset = (group, topics) => action({
  label: 'Reset offsets', grant: `queue:group:${group}`,
  about: `${group} continues at the new offsets: it gets earlier messages again, or skips messages. `
    + 'Stop its Kafka consumers first.',
  fields: [
    { name: 'topic', label: 'Topic', value: topics[0], suggestions: topics },
    { name: 'partition', label: 'Partition', type: 'number', optional: true, hint: 'By default all partitions.' },
    { name: 'to', label: 'Move to', value: 'earliest', options: [['earliest', 'The earliest message'],
      ['latest', 'The end'], ['offset', 'The offset below'], ['time', 'The time below']] },
    { name: 'offset', label: 'Offset', type: 'number', optional: true },
    { name: 'time', label: 'Time', type: 'datetime-local', optional: true },
  ],
  async run(values) {
    for (const name of ['offset', 'time']) {
      if ((values.to === name) !== (name in values)) {
        throw invalid(name, name in values ? `Choose "The ${name} below", or clear this field.` : `Enter the ${name}.`);
      }
    }
    const chosen = (await partitionsOf(values.topic))
      .filter((row) => row.partition === (values.partition ?? row.partition));
    if (chosen.length === 0) throw invalid('partition', 'The topic has no such partition.');
    const offsets = await Promise.all(chosen.map(async (row) => (
      { topic: values.topic, partition: row.partition, offset: await target(values, row) })));
    await send('POST', `${groupPath(group)}/offsets`, { offsets });
    return { message: 'The offsets are reset.' };
  },
});

/** @param {string} group */
const remove = (group) => action({
  label: 'Delete', grant: `queue:operate:${group}`, style: 'danger',
  about: `Deletes ${group} with its offsets. Its consumers must have stopped.`,
  run: () => send('DELETE', groupPath(group))
    .then(() => ({ message: 'The group is deleted.', href: '/console/queue/groups' })),
});

/** @type {import('../../core/router.js').View} */
export async function groupDetail({ group }) {
  const answer = await get(groupPath(group));
  const { partitions, members, rebalances } = answer;
  return html`${heading(group, {
    parents: [{ text: 'Queue', href: '/console/queue' }, { text: 'Consumer groups', href: '/console/queue/groups' }],
    actions: [reset(group, topicsOf(partitions)), remove(group)] })}
  ${figures({ Lag: lagOf(partitions), Members: members.length, Partitions: partitions.length })}
  ${card('Offsets', html`${table('Offsets', [
    { label: 'Topic', cell: (row) => link(topicPage(row.topic), row.topic) },
    { label: 'Partition', number: true, cell: (row) => row.partition },
    { label: 'Lag', number: true, cell: (row) => number(row.lag) },
    { label: 'Committed', number: true, cell: (row) => (row.lag > 0 && row.committed >= 0
      ? link(messagePage(row.topic, row.partition, row.committed), number(row.committed)) : number(row.committed)) },
    { label: 'End', number: true, cell: (row) => number(row.end) },
    { label: 'Member', cell: (row) => id(row.member) },
  ], partitions, empty('The group has no offsets yet.'))}
    <p class="quiet">The lag counts undelivered and open messages.
      For Kafka's consumers, a partition without a committed offset adds none.</p>`)}
  ${columns(card('Members', table('Members', [
    { label: 'Member', cell: (row) => id(row.member) }, { label: 'Client', cell: (row) => id(row.client) },
  ], members, empty('No consumer is running.'))), card('Rebalances', rebalances.length === 0 ? empty('None.')
    : timeline(rebalances.map((/** @type {Json} */ one) => ({ title: one.why, at: one.time })).reverse())))}
  ${source(groupPath(group), answer)}`;
}
