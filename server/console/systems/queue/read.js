/** Reads topics by offset, which involves no consumer group. The node reads forwards, the console backwards. */
import { Problem, get } from '../../core/api.js';
import { messagesPath, topicPath } from './addresses.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {object} Reader The state of one partition.
 * @property {number} partition
 * @property {number} start the oldest retained offset
 * @property {number} low the offsets from here up are read
 * @property {number} span the number of offsets that a step reads
 * @property {number} misses the steps that found no message
 * @property {boolean} hasGaps whether a restore has skipped offsets
 * @property {Json[]} messages read and not yet shown, oldest first
 */

const PAGE = 25;
const LIMIT_MAX = 1000;
const STEP_BYTES = 256 * 1024;
const MISSES_MAX = 4;

/** @param {string} topic @returns {Promise<Json[]>} */
export const partitionsOf = async (topic) => (await get(`${topicPath(topic)}/partitions`)).partitions;

/** @param {Json[]} rows @param {(row: Json) => number} value */
export const sum = (rows, value) => rows.reduce((total, row) => total + value(row), 0);

/** The retained offsets of a partition. Compaction and transactions leave some without a message. */
export const retained = (/** @type {Json} */ row) => row.end_offset - row.start_offset - (row.skipped ?? 0);

/** The offset of the first message at or after a time. @param {string} topic @param {number} partition
 * @param {string} time @returns {Promise<number>} */
export async function offsetAt(topic, partition, time) {
  const page = await get(messagesPath(topic, partition), { time, limit: 1 });
  return page.messages[0]?.offset ?? page.next_offset;
}

/** Bisects for the offset after the newest unread message. @param {string} topic @param {Reader} reader */
async function afterOlder(topic, { partition, start, low }) {
  let [from, to] = [start, low];
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    const page = await get(messagesPath(topic, partition), { offset: middle, limit: 1 });
    const next = page.messages[0]?.offset ?? page.next_offset;
    if (next < to) from = Math.max(next, middle) + 1;
    else to = middle;
  }
  return to;
}

/** Reads the offsets just below those that are read. @param {string} topic @param {string} key
 * @param {Reader} reader */
async function step(topic, key, reader) {
  const from = Math.max(reader.start, reader.low - reader.span * 2 ** reader.misses);
  const found = [];
  try {
    for (let offset = from; offset < reader.low;) {
      const limit = Math.min(LIMIT_MAX, reader.low - offset);
      const page = await get(messagesPath(topic, reader.partition), { offset, key, limit });
      found.push(...page.messages.filter((/** @type {Json} */ one) => one.offset < reader.low));
      // An open transaction hides its messages and all later ones.
      if (page.next_offset <= offset) break;
      offset = page.next_offset;
    }
  } catch (error) {
    if (!(error instanceof Problem) || error.code !== 'offset-expired') throw error;
    // Retention has just removed the oldest ones.
    reader.start = (await partitionsOf(topic))[reader.partition].start_offset;
    reader.misses++;
    return;
  }
  Object.assign(reader, { low: from, messages: found });
  if (found.length > 0) return;
  reader.misses++;
  if (reader.hasGaps) reader.low = await afterOlder(topic, reader);
}

/**
 * One page of messages, newest first. Each partition keeps its order, and their times decide between partitions.
 * @param {string} topic @param {string} key empty for all messages
 * @param {Json[]} partitions each with `before`, the offset below which it is read
 * @returns {Promise<{messages: Json[], rest: [number, number][]}>} `rest` has the partitions with older offsets,
 *   and the next `before` of each
 */
export async function newest(topic, key, partitions) {
  /** @type {Reader[]} */
  const readers = partitions.map((row) => ({
    partition: row.partition, start: row.start_offset, low: row.before, misses: 0, messages: [],
    hasGaps: row.skipped > 0,
    span: Math.max(1, Math.min(key ? LIMIT_MAX : PAGE, Math.ceil(STEP_BYTES * retained(row) / (row.bytes || 1)))),
  }));
  const messages = [];
  while (messages.length < PAGE) {
    const drained = readers.filter((one) => one.messages.length === 0 && one.low > one.start
      && one.misses < MISSES_MAX);
    const filled = readers.filter((one) => one.messages.length > 0);
    if (drained.length > 0) {
      await Promise.all(drained.map((reader) => step(topic, key, reader)));
    } else if (filled.length > 0) {
      messages.push(filled.reduce((a, b) => (b.messages.at(-1).time > a.messages.at(-1).time ? b : a)).messages.pop());
    } else {
      break;
    }
  }
  const before = (/** @type {Reader} */ one) => (one.messages.length > 0 ? one.messages.at(-1).offset + 1 : one.low);
  const unread = readers.filter((one) => before(one) > one.start);
  return { messages, rest: unread.map((one) => [one.partition, before(one)]) };
}
