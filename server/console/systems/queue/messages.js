/** The messages of a topic: the newest ones, one in full, and sending one. */
import { Problem, get, send, withQuery } from '../../core/api.js';
import { action, filters, invalid } from '../../core/forms.js';
import { here, query } from '../../core/router.js';
import {
  badge, bytes, card, code, columns, empty, facts, heading, html, id, link, nothing, notice, number, part, source,
  table, time,
} from '../../core/ui.js';
import { messagePage, messagesPath, topicPage, topicPath } from './addresses.js';
import { newest, offsetAt, retained } from './read.js';

/** @typedef {import('../../core/api.js').Json} Json */

const MERGED_MAX = 64;
const PREVIEW_CHARS = 120;
const DUMP_BYTES = 4096;
const DEPTH_MAX = 32;

/** A key or value as text, or as bytes if it is not UTF-8. The node encodes both if one of them needs it.
 * @param {Json} message @param {'key' | 'value'} member @returns {string | Uint8Array | null} */
function content(message, member) {
  if (message[member] == null || !message.encoding) return message[member];
  const raw = Uint8Array.from(atob(message[member]), (char) => char.charCodeAt(0));
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(raw);
  } catch {
    return raw;
  }
}

/** The bytes of a binary content, or of a text with control characters. @param {string | Uint8Array} value */
function binary(value) {
  if (typeof value !== 'string') return value;
  return /[^\P{Cc}\t\n\r]/u.test(value) ? new TextEncoder().encode(value) : undefined;
}

const hex = (/** @type {Uint8Array} */ raw) => Array.from(raw, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** Indents JSON without rewriting its numbers, escapes or repeated names; other text stays. @param {string} text */
function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, DEPTH_MAX))}`;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*[\]}]|[[\]{},:]|\s+/g, (token) => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    if (/^[[{,]$/.test(token)) return token + line();
    if (/^[\]}]$/.test(token)) return line() + token;
    return token === ':' ? ': ' : token.trim();
  });
}

/** @param {Json} message @param {'key' | 'value'} member */
function preview(message, member) {
  const value = content(message, member);
  if (!value) return html`<span class="quiet">${value === '' ? 'empty' : 'null'}</span>`;
  const raw = binary(value.slice(0, PREVIEW_CHARS));
  const text = raw ? hex(raw) : String(value);
  return html`<span class="preview ${member}">${raw && badge('binary')}
    <code>${text.slice(0, PREVIEW_CHARS)}${text.length > PREVIEW_CHARS ? '…' : ''}</code></span>`;
}

/** @param {Json} message @param {'key' | 'value'} member */
function whole(message, member) {
  const value = content(message, member);
  if (!value) return preview(message, member);
  const raw = binary(value);
  if (!raw) return code(indented(String(value)));
  const lines = Array.from({ length: Math.ceil(Math.min(raw.length, DUMP_BYTES) / 16) }, (_, i) => {
    const row = raw.subarray(i * 16, i * 16 + 16);
    const chars = String.fromCharCode(...row).replace(/[^ -~]/g, '.');
    return `${(i * 16).toString(16).padStart(4, '0')}  ${hex(row).padEnd(47)}  ${chars}`;
  });
  return html`<div class="scroll" tabindex="0" role="group" aria-label="Bytes of the ${member}">
    <pre class="dump">${lines.join('\n')}</pre></div>
    ${raw.length > DUMP_BYTES ? notice(`These are the first ${bytes(DUMP_BYTES)}. Base64 has all bytes.`) : nothing}
    <details><summary>Base64</summary>
      ${code(btoa(Array.from(raw, (byte) => String.fromCharCode(byte)).join('')))}</details>`;
}

/** @param {string} topic @returns {import('../../core/ui.js').Column[]} */
export const messageColumns = (topic) => [
  { label: 'Partition:offset',
    cell: (row) => id(`${row.partition}:${row.offset}`, messagePage(topic, row.partition, row.offset)) },
  { label: 'Key', cell: (row) => preview(row, 'key') },
  { label: 'Value', cell: (row) => preview(row, 'value') },
];

/** The offset below which the address asks to read a partition. @param {string} topic @param {Json} row */
async function before(topic, { partition, end_offset: end }) {
  const until = query('until');
  if (query('cursor')) {
    return Math.min(end, Number(query('cursor').match(`(?:^|,)${partition}:(\\d+)`)?.[1] ?? 0));
  }
  if (/^\d*$/.test(until)) return until ? Math.min(end, Number(until) + 1) : end;
  // A time in whole seconds includes its second, as the list shows it.
  const millis = Date.parse(until.replace(/^\d{4}-\d\d-\d\d$/, '$&T23:59:59')) + (until.includes('.') ? 1 : 1000);
  if (Number.isNaN(millis)) throw new Error('"Up to" takes an offset, or a time such as 2027-03-01 12:00:00.');
  return offsetAt(topic, partition, new Date(millis).toISOString());
}

const cursorOf = (/** @type {number[][]} */ offsets) => offsets.map((pair) => pair.join(':')).join();

/** The last page that was read. Events of other topics run the view too, and must not repeat its reads. */
let last = { state: '', at: 0, page: /** @type {Awaited<ReturnType<typeof newest>>} */ ({ messages: [], rest: [] }) };

/** @param {string} topic @param {Json[]} chosen */
async function messageTable(topic, chosen) {
  const partitions = await Promise.all(chosen.map(async (row) => ({ ...row, before: await before(topic, row) })));
  const state = JSON.stringify([topic, query('key'), partitions.map((row) => [row.partition, row.before])]);
  if (state !== last.state || Date.now() - last.at > 4000) {
    last = { state, page: await newest(topic, query('key'), partitions), at: Date.now() };
  }
  const { messages, rest } = last.page;
  let none = 'No messages. Produce one, and it appears here.';
  if (location.search) none = rest.length > 0 ? 'Nothing matches so far. Older messages may.' : 'Nothing matches.';
  return html`${table('Messages', [...messageColumns(topic),
    { label: 'Size', number: true, cell: (row) => bytes(row.size) },
    { label: 'Time', cell: (row) => time(row.time) }], messages, empty(none))}
    ${rest.length > 0 ? html`<div class="row end">
      <a class="button" href=${here({ cursor: cursorOf(rest) })}>Older messages</a></div>` : nothing}`;
}

/** @param {string} topic @param {Json[]} partitions */
export async function messageList(topic, partitions) {
  const chosen = partitions.filter((row) => retained(row) > 0 && ['', `${row.partition}`].includes(query('partition')));
  const merged = chosen.slice(0, MERGED_MAX);
  const pause = here({ cursor: cursorOf(merged.map((row) => [row.partition, row.end_offset])) || '0:0' });
  return card('Newest first', html`${filters([
    { name: 'partition', label: 'Partition', options: [['', 'All'], ...partitions.map((row) => `${row.partition}`)] },
    { name: 'key', label: 'Key' },
    { name: 'until', label: 'Up to offset or time' },
  ])}
  ${chosen.length > MERGED_MAX ? notice(`The list ends with partition ${merged.at(-1).partition}. `
    + 'Choose a later partition to see its messages.', 'warn') : nothing}
  ${await part(() => messageTable(topic, merged))}`, query('cursor') || query('until')
    ? html`${badge('paused')}<a class="button" href=${here({ cursor: '', until: '' })}>Follow newest</a>`
    : html`${badge('following', 'good')}<a class="button" href=${pause}>Pause</a>`);
}

/** @type {import('../../core/router.js').View} */
export async function messageDetail({ topic, partition, offset }) {
  const path = withQuery(messagesPath(topic, partition), { offset, limit: 1 });
  const answer = await get(path);
  const [message] = answer.messages;
  if (String(message?.offset) !== offset) throw new Problem(404, 'The partition has no message at this offset.');
  /** @type {Json[]} */
  const headers = message.header_list ?? Object.entries(message.headers).map(([name, value]) => ({ name, value }));
  return html`${heading(`Message ${partition}:${offset}`, {
    parents: [{ text: 'Queue', href: '/console/queue' }, { text: topic, href: topicPage(topic) }] })}
  ${card('Value', whole(message, 'value'))}
  ${columns(html`<div class="stack">${card('Key', whole(message, 'key'))}${card('Headers', table('Headers', [
    { label: 'Name', cell: (row) => id(row.name) },
    { label: 'Value', cell: (row) => (row.value === null ? 'none' : html`${id(row.value)} ${row.encoding ?? ''}`) },
  ], headers, html`<p class="quiet">None.</p>`))}</div>`, card('Details', facts({
    Partition: link(withQuery(topicPage(topic), { partition, until: offset }), partition),
    Offset: number(message.offset), Time: time(message.time), Size: bytes(message.size), 'CRC-32C': message.crc,
  })))}
  ${source(path, answer)}`;
}

/** @param {string} lines */
const headersOf = (lines) => Object.fromEntries(lines.split('\n').filter((line) => line.trim()).map((line) => {
  const [name, ...value] = line.split(':');
  if (value.length === 0) throw invalid('headers', 'Write each header as name: value.');
  return [name.trim(), value.join(':').trim()];
}));

/** @param {string} topic */
export const produce = (topic) => action({
  label: 'Produce message', grant: `queue:write:${topic}`, style: 'primary',
  fields: [
    { name: 'key', label: 'Key', optional: true },
    { name: 'value', label: 'Value', type: 'textarea', optional: true, hint: 'Without one, the value is null.' },
    { name: 'encoding', label: 'Key and value are', options: [['', 'Text'], ['base64', 'Base64']] },
    { name: 'headers', label: 'Headers', type: 'textarea', optional: true, hint: 'One name: value on each line.' },
    { name: 'partition', label: 'Partition', type: 'number', optional: true, hint: 'By default the key chooses it.',
      codes: /^partition-not-found/ },
  ],
  async run(values, messageId) {
    const post = (/** @type {object} */ more) => send('POST', `${topicPath(topic)}/messages`,
      { messages: [{ ...values, headers: headersOf(values.headers ?? ''), ...more }] });
    const { results: [result] } = await post({ message_id: messageId }).catch((error) => {
      // Kafka as the backend refuses message ids.
      if (error instanceof Problem && error.errors[0]?.pointer?.endsWith('/message_id')) return post({});
      throw error;
    });
    if (result.dropped) return { message: 'The topic has the message already, from the first try.' };
    return { message: `The message has offset ${result.offset} in partition ${result.partition}.` };
  },
});
