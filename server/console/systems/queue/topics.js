/** Topics: their list, and the tabs of one. */
import { find, get, getToEdit, send, withQuery } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { SEARCH, list } from '../../core/list.js';
import {
  badge, bytes, card, counted, empty, facts, figures, heading, html, id, link, nothing, notice, number, part, source,
  table, tabs, time,
} from '../../core/ui.js';
import { groupPage, topicPage, topicPath } from './addresses.js';
import { GROUP_COLUMNS, noGroups, withShares } from './groups.js';
import { messageColumns, messageList, produce } from './messages.js';
import { partitionsOf, retained, sum } from './read.js';

/** @typedef {import('../../core/api.js').Json} Json */

const GROUPS_MAX = 100;
const RATE_MILLIS = 10_000;
const GROUP = { name: 'group', label: 'Consumer group', optional: true, hint: 'By default all groups.' };
const SETTINGS = ['cleanup.policy', 'delete.retention.ms', 'max.compaction.lag.ms', 'max.message.bytes',
  'message.timestamp.type', 'min.cleanable.dirty.ratio', 'min.compaction.lag.ms', 'retention.bytes', 'retention.ms',
  'segment.ms'];

const sizeOf = (/** @type {Json[]} */ partitions) => bytes(sum(partitions, (row) => row.bytes));

/** @param {string} topic @param {string} [consistency] */
async function hasDeadLetters(topic, consistency) {
  const page = await find(`${topicPath(topic)}/dead-letters`, { limit: 1, consistency });
  return Boolean(page?.messages.length || page?.next_cursor);
}

/** @param {Json} topic */
function retention({ retention_hours: hours, config = {} }) {
  if (config['cleanup.policy'] === 'compact') return 'compacted';
  const millis = Number(config['retention.ms'] ?? hours * 3_600_000);
  /** @type {[string, number]} */
  const [unit, size] = /** @type {[string, number][]} */ ([['day', 864e5], ['hour', 36e5], ['minute', 6e4]])
    .find(([, one]) => millis % one === 0) ?? ['second', 1000];
  return millis < 0 ? 'for ever' : (millis / size).toLocaleString('en', { style: 'unit', unit, unitDisplay: 'long' });
}

/** @param {Json} topic @returns {import('../../core/forms.js').Field[]} */
const fields = (topic) => [
  { name: 'partitions', label: 'Partitions', hint: 'They can be added but not removed. Adding moves keys.' },
  { name: 'retention_hours', label: 'Retention in hours' },
  { name: 'retention_bytes', label: 'Retention in bytes of each partition', optional: true },
  { name: 'max_deliveries', label: 'Deliveries before a message is a dead letter' },
].map((field) => ({ ...field, type: 'number', value: topic[field.name] ?? '' }));

export const create = () => action({
  label: 'Create topic', grant: 'queue:operate', style: 'primary',
  fields: [{ name: 'topic', label: 'Name' }, ...fields({ partitions: 1, retention_hours: 336, max_deliveries: 5 })],
  async run({ topic, ...settings }) {
    if (await find(topicPath(topic))) throw invalid('topic', 'A topic has this name already.');
    await send('PUT', topicPath(topic), settings);
    return { message: 'The topic is created.', href: topicPage(topic) };
  },
});

export const topicList = () => list({
  path: '/v1/topics', member: 'topics', filters: [SEARCH],
  none: empty('No topics yet. Create one, or load the sample on the overview.'),
  extend: async ({ topic }) => ({
    parts: (await find(`${topicPath(topic)}/partitions`))?.partitions ?? [], isAiling: await hasDeadLetters(topic) }),
  columns: [
    { label: 'Topic', cell: (row) => html`${link(topicPage(row.topic), row.topic)}
      ${row.isAiling ? link(`${topicPage(row.topic)}/dead-letters`, badge('dead letters', 'bad')) : nothing}` },
    { label: 'Messages', number: true, cell: (row) => number(sum(row.parts, retained)) },
    { label: 'Size', number: true, cell: (row) => sizeOf(row.parts) },
    { label: 'Partitions', number: true, cell: (row) => row.partitions },
    { label: 'Retention', cell: retention },
  ],
});

/** The end offsets of the shown topic in the last seconds. @type {{topic: string, at: number, partitions: Json[]}[]} */
let looks = [];

/** Adds the messages a second to each partition; a rate takes two looks. @param {string} topic
 * @param {Json[]} partitions */
function withRates(topic, partitions) {
  const at = performance.now();
  looks = [...looks.filter((look) => look.topic === topic && at - look.at < RATE_MILLIS), { topic, at, partitions }];
  const seconds = (at - looks[0].at) / 1000;
  return partitions.map((row, i) => ({ ...row,
    rate: seconds < 0.9 ? NaN : Math.max(0, row.end_offset - looks[0].partitions[i]?.end_offset) / seconds }));
}

/** @param {string} topic @param {Json[]} partitions */
const partitionList = (topic, partitions) => card('', table('Partitions', [
  { label: 'Partition', cell: (row) => link(`${topicPage(topic)}?partition=${row.partition}`, row.partition) },
  { label: 'Messages', number: true, cell: (row) => number(retained(row)) },
  { label: 'Size', number: true, cell: (row) => bytes(row.bytes) },
  { label: 'A second', number: true, cell: (row) => number(row.rate, 1) },
  { label: 'Start offset', number: true, cell: (row) => number(row.start_offset) },
  { label: 'End offset', number: true, cell: (row) => number(row.end_offset) },
], partitions));

/** @param {string} topic */
async function consumers(topic) {
  const page = await get('/v1/groups', { limit: GROUPS_MAX });
  const rows = (await Promise.all(page.groups.map(withShares)))
    .map((row) => ({ ...row, shares: row.shares.filter((/** @type {Json} */ share) => share.topic === topic) }));
  return card('', html`${table('Consumer groups', GROUP_COLUMNS, rows.filter((row) => row.shares.length), noGroups())}
    ${page.next_cursor && notice(html`Only the first ${GROUPS_MAX} groups were searched.
      ${link('/console/queue/groups', 'See all groups')}`, 'warn')}`);
}

/**
 * The result of a request that takes a limited number of dead letters.
 * @param {string} topic @param {number} count @param {string} done
 * @returns {Promise<import('../../core/forms.js').Result>}
 */
async function taken(topic, count, done) {
  // A failed look must not make the dialog repeat the request.
  const rest = await hasDeadLetters(topic, 'strong')
    .then((hasMore) => (hasMore ? ' The topic has more.' : ''), () => ' The topic may have more.');
  return { message: `${counted(count, 'dead letter is', 'dead letters are')} ${done}.${rest}`,
    tone: count > 0 && !rest ? 'good' : 'warn' };
}

/** @param {string} topic */
const discard = (topic) => action({
  label: 'Discard', grant: `queue:operate:${topic}`, style: 'danger', fields: [GROUP],
  about: 'Deletes up to 1,000 dead letters. They cannot be redriven afterwards.',
  async run(values) {
    const { deleted } = await send('DELETE', withQuery(`${topicPath(topic)}/dead-letters`, values));
    return taken(topic, deleted, 'discarded');
  },
});

/** @param {string} topic */
const redrive = (topic) => action({
  label: 'Redrive', grant: `queue:operate:${topic}`, about: 'Delivers up to 1,000 dead letters to their groups again.',
  fields: [{ name: 'reason', label: 'Reason' }, GROUP],
  async run(values) {
    const { redriven } = await send('POST', `${topicPath(topic)}/dead-letters/redrive`, values);
    return taken(topic, redriven, 'redriven');
  },
});

/** @param {string} topic */
const deadLetters = (topic) => list({
  title: 'Oldest first', path: `${topicPath(topic)}/dead-letters`, member: 'messages',
  actions: [redrive(topic), discard(topic)],
  none: empty('No dead letters. A message becomes one when a group fails to acknowledge all its deliveries.'),
  columns: [...messageColumns(topic),
    { label: 'Group', cell: (row) => link(groupPage(row.group), row.group) },
    { label: 'Deliveries', number: true, cell: (row) => row.deliveries },
    { label: 'Reason', cell: (row) => row.reason },
    { label: 'Since', cell: (row) => time(row.died_at) }],
});

/** @param {string} topic @param {Json} settings @param {Record<string, string>} headers */
const changes = (topic, settings, headers) => [
  action({
    label: 'Edit', grant: `queue:operate:${topic}`, fields: fields(settings),
    about: 'A shorter retention deletes older messages.',
    async run(values) {
      // The hours are rounded: sending them unchanged would replace an exact retention.ms.
      const changed = Object.entries({ retention_bytes: null, ...values })
        .filter(([name, value]) => value !== settings[name]);
      await send('PUT', topicPath(topic), Object.fromEntries(changed), headers);
      return { message: 'The topic is saved.' };
    },
  }),
  action({
    label: 'Change a setting', grant: `queue:operate:${topic}`,
    about: html`Changes one of ${link('/docs/topic-settings', 'Kafka\'s settings')}, and keeps the others.`,
    fields: [{ name: 'name', label: 'Setting', suggestions: SETTINGS },
      { name: 'value', label: 'Value', optional: true, hint: 'Empty restores the default.' }],
    async run({ name, value = null }) {
      const { config } = await send('PUT', topicPath(topic), { config: { [name]: value } }, headers);
      if (!SETTINGS.includes(name)) return { message: `${name} is accepted, but may have no effect.`, tone: 'warn' };
      // The node may take the nearest value that it supports.
      const now = config?.[name] ?? value;
      return { message: `${name} is ${now ?? 'at its default'}.`, tone: now === value ? 'good' : 'warn' };
    },
  }),
  action({
    label: 'Purge', grant: `queue:operate:${topic}`, style: 'danger',
    about: `Deletes all messages of ${topic}, including delayed ones and dead letters. The topic stays.`,
    run: () => send('DELETE', `${topicPath(topic)}/messages`).then(() => ({ message: 'The topic is purged.' })),
  }),
  action({
    label: 'Delete', grant: `queue:operate:${topic}`, style: 'danger',
    about: `Deletes ${topic} with its messages, its dead letters and the offsets of all groups in it.`,
    run: () => send('DELETE', topicPath(topic))
      .then(() => ({ message: 'The topic is deleted.', href: '/console/queue' })),
  }),
];

/** @param {string} topic */
async function settingsOf(topic) {
  const { document: settings, headers } = await getToEdit(topicPath(topic));
  return html`${card('Settings', facts({
    Partitions: settings.partitions,
    Retention: retention(settings),
    'Size of a partition': settings.retention_bytes == null ? 'unlimited' : `up to ${bytes(settings.retention_bytes)}`,
    'Deliveries at most': settings.max_deliveries,
    ...Object.fromEntries(Object.entries(settings.config ?? {}).map(([name, value]) => [name, id(value)])),
  }), changes(topic, settings, headers))}${source(topicPath(topic), settings)}`;
}

/** @type {[string, string, (topic: string, partitions: Json[]) => unknown][]} */
const TABS = [['', 'Messages', messageList], ['/partitions', 'Partitions', partitionList],
  ['/groups', 'Consumer groups', consumers], ['/dead-letters', 'Dead letters', deadLetters],
  ['/settings', 'Settings', settingsOf]];

/** @type {import('../../core/router.js').Page[]} */
export const TOPIC_PAGES = TABS.map(([suffix, , content]) => ({
  path: `topics/:topic${suffix}`,
  async view({ topic }) {
    const partitions = withRates(topic, await partitionsOf(topic));
    return html`${heading(topic, { parents: [{ text: 'Queue', href: '/console/queue' }], actions: produce(topic) })}
    ${figures({ Messages: number(sum(partitions, retained)), Size: sizeOf(partitions), Partitions: partitions.length,
    'Messages a second': number(sum(partitions, (row) => row.rate), 1) })}
    ${tabs(TABS.map(([path, text]) => ({ text, href: topicPage(topic) + path })), topicPage(topic) + suffix)}
    ${await part(async () => content(topic, partitions))}`;
  },
}));
