/** The message queue. Its pages only read: none polls for a consumer group. */
import { curl, find, get, url } from '../core/api.js';
import { count, hits } from '../core/list.js';
import { readPrefix } from '../core/session.js';
import { html, notice, sectionHeading } from '../core/ui.js';
import { groupPage, groupPath, topicPage, topicPath } from './queue/addresses.js';
import { groupDetail, groupList } from './queue/groups.js';
import { messageDetail } from './queue/messages.js';
import { TOPIC_PAGES, create, topicList } from './queue/topics.js';

/** @typedef {import('../core/api.js').Json} Json */

/** @param {() => Promise<unknown>} list @returns {import('../core/router.js').View} */
const listing = (list) => async () => html`${sectionHeading(queue, create())}${readPrefix('queue')
  ? notice(`This key cannot list. Search for a topic or group whose name begins with ${readPrefix('queue')}`)
  : await list()}`;

async function attention() {
  const { topics, count: total } = await get('/v1/dead-letter-topics');
  return [
    ...topics.map((/** @type {string} */ topic) => (
      { text: `The topic ${topic} has dead letters`, href: `${topicPage(topic)}/dead-letters` })),
    ...total > topics.length ? [{ text: `In all, ${total} topics have dead letters`, href: '/console/queue' }] : []];
}

/** @param {string} text */
const search = async (text) => (await Promise.all([
  find(topicPath(text)).then((found) => found && { text: `Topic ${text}`, href: topicPage(text) }),
  find(groupPath(text)).then((found) => found && { text: `Consumer group ${text}`, href: groupPage(text) }),
  hits({ path: '/v1/topics', member: 'topics', parameters: { search: text }, href: url`/console/queue?search=${text}`,
    hit: ({ topic }) => ({ text: `Topic ${topic}`, href: topicPage(topic) }) }),
  hits({ path: '/v1/groups', member: 'groups', parameters: { search: text },
    href: url`/console/queue/groups?search=${text}`,
    hit: ({ group }) => ({ text: `Consumer group ${group}`, href: groupPage(group) }) }),
])).flat();

/** @type {import('../core/router.js').Section} */
export const queue = {
  name: 'queue', title: 'Queue', system: 'queue', manual: 'queue',
  icon: 'M3 7h4v10H3zM10 7h4v10h-4zM17 12h5M19 9l3 3-3 3',
  purpose: "Topics and consumer groups, over HTTP or for Kafka's clients.",
  pages: [
    { path: '', tab: 'Topics', view: listing(topicList) },
    { path: 'groups', tab: 'Consumer groups', view: listing(groupList) },
    { path: 'groups/:group', view: groupDetail },
    { path: 'topics/:topic/messages/:partition/:offset', view: messageDetail, seconds: 0 },
    ...TOPIC_PAGES,
  ],
  command: () => curl('PUT', '/v1/topics/orders', { partitions: 4 }),
  count: () => count('/v1/topics', ['topic', 'topics']),
  attention,
  search,
};
