/** The paths of the queue's API, and the addresses of its pages. */
import { url } from '../../core/api.js';

export const topicPath = (/** @type {string} */ topic) => url`/v1/topics/${topic}`;
export const groupPath = (/** @type {string} */ group) => url`/v1/groups/${group}`;
export const topicPage = (/** @type {string} */ topic) => url`/console/queue/topics/${topic}`;
export const groupPage = (/** @type {string} */ group) => url`/console/queue/groups/${group}`;

/** @param {string} topic @param {number | string} partition */
export const messagesPath = (topic, partition) => url`/v1/topics/${topic}/partitions/${partition}/messages`;

/** @param {string} topic @param {number | string} partition @param {number | string} offset */
export const messagePage = (topic, partition, offset) => topicPage(topic) + url`/messages/${partition}/${offset}`;
