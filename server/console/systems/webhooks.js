/** Webhooks and their deliveries. */
import { find, get, getToEdit, send, url } from '../core/api.js';
import { action, invalid, warned, words } from '../core/forms.js';
import { hits, list } from '../core/list.js';
import {
  badge, card, code, duration, empty, facts, heading, html, id, link, number, sectionHeading, source, time,
} from '../core/ui.js';

/** @typedef {import('../core/api.js').Json} Json */

const LATE_SECONDS = 300;

const path = (/** @type {string} */ name) => url`/v1/webhooks/${name}`;
const address = (/** @type {string} */ name) => url`/console/webhooks/${name}`;
const status = (/** @type {Json} */ { disabled, consecutive_failures: failures }) => (
  disabled || failures > 0 ? badge(disabled ? 'disabled' : 'failing', 'bad') : badge('active'));
const secret = (/** @type {Json} */ answer) => html`
  <p>Copy the signing secret now. The node does not show it again.</p>${code(answer.secret)}`;

/** A webhook with its lag and failures. @param {Json} webhook */
export const withProgress = async (webhook) => ({ ...webhook, ...await get(`${path(webhook.webhook_id)}/status`) });

/** @param {Json} [webhook] @returns {import('../core/forms.js').Field[]} */
const fields = (webhook) => [
  { name: 'url', label: 'URL', type: 'url', value: webhook?.url },
  { name: 'events', label: 'Events', value: webhook?.events.join(', '), hint: 'Such as payment.*, alert.firing' },
  { name: 'max_concurrency', label: 'Requests at a time', type: 'number', optional: true,
    value: webhook?.max_concurrency ?? '', hint: 'Up to 200 by default' },
];

const create = () => action({
  label: 'Add webhook', grant: 'webhooks:operate', style: 'primary',
  fields: [{ name: 'webhook_id', label: 'Name' }, ...fields()],
  async run({ webhook_id: name, ...values }) {
    if (await find(path(name))) throw invalid('webhook_id', 'A webhook has this name already.');
    const answer = await send('PUT', path(name), { ...values, events: words(values.events) });
    return { ...warned(answer, 'The webhook is added.'), show: secret(answer), href: address(name) };
  },
});

/** @param {string} name @param {Json} webhook @param {Record<string, string>} headers */
const changes = (name, webhook, headers) => [
  action({
    label: 'Edit', grant: 'webhooks:operate', fields: fields(webhook), about: 'Saving enables a disabled webhook.',
    async run({ url: target, events, max_concurrency: wanted = null }) {
      // A cluster in an older format refuses this member, so only a change is sent.
      const limit = wanted === (webhook.max_concurrency ?? null) ? {} : { max_concurrency: wanted };
      const answer = await send('PUT', path(name), { url: target, events: words(events), ...limit }, headers);
      return warned(answer, 'The webhook is saved.');
    },
  }),
  action({
    label: 'Rotate secret', grant: 'webhooks:operate', about: 'During the overlap, messages have both signatures.',
    fields: [{ name: 'overlap_seconds', label: 'Overlap in seconds', type: 'number', value: 86400 }],
    run: async (values) => ({ show: secret(await send('POST', `${path(name)}/secret`, values)) }),
  }),
  action({
    label: 'Delete', grant: 'webhooks:operate', style: 'danger', about: `${name} gets no further messages.`,
    run: () => send('DELETE', path(name))
      .then(() => ({ message: 'The webhook is deleted.', href: '/console/webhooks' })),
  }),
];

/** @param {string} name @param {Json} delivery */
const resend = (name, delivery) => action({
  label: 'Resend', grant: 'webhooks:write', style: 'small', about: `Sends ${delivery.message_id} again now.`,
  run: () => send('POST', `${path(name)}/deliveries/${delivery.delivery_id}/resend`, {})
    .then(() => ({ message: 'The message is queued again.' })),
});

/** @type {import('../core/router.js').View} */
async function detail({ name }) {
  const { document: webhook, headers } = await getToEdit(path(name));
  const progress = await get(`${path(name)}/status`);
  return html`${heading(html`${name} ${status({ ...webhook, ...progress })}`, {
    parents: [{ text: 'Webhooks', href: '/console/webhooks' }], actions: changes(name, webhook, headers) })}
  ${card('Subscription', facts({
    URL: id(webhook.url), Events: id(webhook.events.join(', ')), Position: id(progress.position),
    'Requests at a time': webhook.max_concurrency && `up to ${webhook.max_concurrency}`,
    Lag: duration(progress.lag_seconds), Pending: number(progress.pending), Delivered: number(progress.delivered),
    Failed: number(progress.failed), 'Last error': progress.last_error, Warnings: progress.warnings.join(' ') || 'None',
  }))}
  ${await list({
    title: 'Deliveries', path: `${path(name)}/deliveries`, member: 'deliveries', parameters: { limit: undefined },
    none: empty('No event has matched yet.'),
    columns: [
      { label: 'Event', cell: (row) => id(row.event) },
      { label: 'Status', cell: (row) => badge(row.status) },
      { label: 'Attempts', number: true, cell: (row) => row.attempts },
      { label: 'Last result', cell: (row) => row.last_result },
      { label: 'Created', cell: (row) => time(row.created_at) },
      { label: '', cell: (row) => html`<div class="row">${resend(name, row)}</div>` },
    ],
  })}
  ${source(path(name), webhook)}`;
}

const listing = async () => html`${sectionHeading(webhooks, create())}${await list({
  path: '/v1/webhooks', member: 'webhooks', parameters: { limit: undefined }, extend: withProgress,
  none: empty('No webhooks yet. Add one to get payments, transfers or alerts at your URL.'),
  columns: [
    { label: 'Name', cell: (row) => link(address(row.webhook_id), row.webhook_id) },
    { label: 'Status', cell: status },
    { label: 'Lag', number: true, cell: (row) => duration(row.lag_seconds) },
    { label: 'Pending', number: true, cell: (row) => number(row.pending) },
    { label: 'Failed', number: true, cell: (row) => number(row.failed) },
    { label: 'URL', cell: (row) => id(row.url) },
    { label: 'Events', cell: (row) => row.events.join(', ') },
  ],
})}`;

/** @param {Json} webhook */
async function trouble({ webhook_id: name, disabled }) {
  if (disabled) return [{ text: `The webhook ${name} is disabled`, href: address(name) }];
  const progress = await get(`${path(name)}/status`);
  const state = progress.consecutive_failures > 0 ? `is failing: ${progress.last_error}`
    : progress.lag_seconds > LATE_SECONDS && `lags by ${duration(progress.lag_seconds)}`;
  return state ? [{ text: `The webhook ${name} ${state}`, href: address(name) }] : [];
}

/** @type {import('../core/router.js').Section} */
export const webhooks = {
  name: 'webhooks', title: 'Webhooks', system: 'webhooks', manual: 'webhooks',
  icon: 'M21 3L10 14M21 3l-7 18-4-7-7-4z',
  purpose: 'Signed messages to your programs when something happens.',
  pages: [{ path: '', view: listing }, { path: ':name', view: detail }],
  attention: async () => (await Promise.all((await get('/v1/webhooks')).webhooks.map(trouble))).flat(),
  search: (text) => hits({
    path: '/v1/webhooks', member: 'webhooks', parameters: { limit: undefined, search: text },
    href: '/console/webhooks',
    hit: (one) => ({ text: `Webhook ${one.webhook_id}`, href: address(one.webhook_id) }),
  }),
};
