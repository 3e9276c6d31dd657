/** One payment, from the charge to the payout. */
import { get, send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import {
  badge, card, columns, facts, heading, html, id, link, money, nothing, source, table, time, timeline,
} from '../../core/ui.js';
import { amountColumn, amountField, isZero, metadataOf, outcome, page, status, to, unlessZero } from './common.js';
import { endDebt, hasDebt } from './debts.js';

/** @typedef {import('../../core/api.js').Json} Json */

const HOTEL = 'hotel:';
const AWAITED = ['UNKNOWN', 'PROCESSING'];
const path = (/** @type {string} */ name) => url`/v1/payments/${name}`;

/** @type {import('../../core/forms.js').Field} */
export const TEST_CARD = { name: 'card', label: 'Test card', value: 'pays', options: [['pays', 'pays'],
  ['declined', 'is declined'], ['times_out', 'pays, but the provider does not answer']] };

/**
 * The status, or what has happened to the money since the payment succeeded.
 * @param {Json} payment @param {Json[]} refunds `refunded` counts the pending ones too
 */
export function paymentBadge({ payment_id: name, status: word, amount, refunded, disputed, charged_back: lost },
  refunds) {
  if (!isZero(disputed)) return status('DISPUTED');
  if (!isZero(lost)) return status('CHARGED_BACK');
  if (word !== 'SUCCEEDED' || isZero(refunded)) return status(word);
  if (refunds.some((one) => one.payment_id === name && one.status === 'PENDING')) {
    return badge('refund pending', 'warn');
  }
  return badge(refunded === amount ? 'refunded' : 'partly refunded');
}

/** An open dispute is bad news, unlike an open account. @param {Json} dispute */
export const disputeBadge = (dispute) => (dispute.status === 'OPEN' ? badge('open', 'bad') : status(dispute.status));

/** @param {string} name @param {string} [style] */
export const retry = (name, style) => action({
  label: 'Retry', grant: 'payments:operate', style, fields: [{ name: 'reason', label: 'Reason' }],
  about: 'Asks the provider for the outcome again. The buyer is not charged again.',
  async run(values) {
    const { status: word } = await send('POST', `${path(name)}/retry`, values);
    return AWAITED.includes(word) ? { message: 'The node asks the provider again.', tone: '' }
      : outcome(word, 'payment', 'The payment has succeeded.');
  },
});

/** @param {Json} order */
function suggested({ owed, refunded, amount }) {
  if (!isZero(owed)) return owed;
  return isZero(refunded) ? amount : '';
}

/** @param {Json} payment @param {Json} order */
const refund = ({ payment_id: name, currency }, order) => action({
  label: 'Refund', grant: 'payments:write', style: 'small',
  about: `${money(order.refunded)} of ${money(order.amount, currency)} is refunded so far. A refund cannot be undone.`,
  fields: [amountField({ value: suggested(order) }),
    { name: 'to_account', label: 'Wallet account in place of the card', optional: true }],
  async run({ amount, to_account: account }, key) {
    const answer = await send('POST', `${path(name)}/refunds`,
      { refund_id: key, order_id: order.order_id, amount, to_account: account || undefined });
    return outcome(answer.status, 'refund', `${money(answer.amount, currency)} is refunded.`);
  },
});

/** @param {Json} payment @param {Json} order */
const assign = (payment, order) => action({
  label: 'Assign', grant: 'payments:operate', style: 'small',
  about: 'Sets the share of this order in the money that the provider has taken.',
  fields: [amountField({ value: payment.unassigned }), { name: 'claim', label: 'Taken by',
    value: isZero(payment.disputed) ? 'refunded' : 'disputed',
    options: [['refunded', 'a refund'], ['disputed', 'an open dispute'], ['charged_back', 'a lost dispute'],
      ['correction', 'a correction']] }],
  run: (values) => send('POST', `${path(payment.payment_id)}/assign`, { ...values, order_id: order.order_id })
    .then(() => ({ message: 'The order bears it.' })),
});

/** @param {Json} order */
const deliver = (order) => action({
  label: 'Mark delivered', grant: 'payments:write', style: 'small',
  about: 'The money of the order becomes payable to its seller, less your fee, after any delay of the schedule.',
  run: () => send('POST', url`/v1/orders/${order.order_id}/delivered`, {})
    .then(() => ({ message: 'The order is delivered.' })),
});

/** @param {Json} payment @param {Json} order */
const endDelay = (payment, { order_id, payable_at: at }) => at && action({
  label: 'End delay', grant: 'payments:operate', style: 'small',
  about: html`Makes the money of the order payable now, in place of ${time(at)}.`,
  run: () => send('POST', `${path(payment.payment_id)}/end-delay`, { order_id })
    .then(() => ({ message: 'The order is no longer delayed.' })),
});

/** A hotel delivers and refunds by its reservation. @param {Json} payment @param {Json} order */
function orderActions(payment, order) {
  if (order.seller_id.startsWith(HOTEL)) {
    return link(page.reservation(payment.payment_id.replace(/-c?\d+$/, '')), 'Reservation');
  }
  if (payment.status !== 'SUCCEEDED' || order.refunded === order.amount) return nothing;
  return [order.status === 'PAID' ? deliver(order) : nothing, refund(payment, order),
    isZero(payment.unassigned) ? nothing : assign(payment, order)];
}

/** @param {Json} payment */
function changes({ payment_id: name, status: word, provider, checkout_url: checkout }) {
  if (AWAITED.includes(word)) return retry(name);
  if (word !== 'REQUIRES_ACTION') return nothing;
  return [
    action({
      label: 'Cancel payment', grant: 'payments:write', style: 'danger', about: 'The buyer can no longer pay.',
      run: () => send('POST', `${path(name)}/cancel`, {}).then(() => ({ message: 'The payment is cancelled.' })),
    }),
    checkout ? html`<a class="button" href=${checkout}>Open checkout page</a>` : nothing,
    provider === 'sandbox' ? action({
      label: 'Pay with a test card', grant: 'payments:write', style: 'primary', fields: [TEST_CARD],
      run: (values) => send('POST', url`/sandbox/payments/${name}/pay`, values).then(() => ({})),
    }) : nothing,
  ];
}

/**
 * The last steps for one seller. A payout belongs to a seller, not to one payment.
 * @param {Json} payment @param {string} name
 */
async function settlement({ orders }, name) {
  const seller = to('seller', name);
  const own = orders.filter((/** @type {Json} */ order) => order.seller_id === name && order.refunded !== order.amount);
  const has = (/** @type {string} */ word) => own.some((/** @type {Json} */ order) => (
    order.status === word && !order.payable_at));
  const delayed = own.find((/** @type {Json} */ order) => order.payable_at);
  const balance = has('DELIVERED') && await get(url`/v1/sellers/${name}/balance`);
  return [
    balance && { title: 'Delivered', detail: html`The money became payable to ${seller}, less your fee.` },
    balance && { title: 'Payouts', detail: html`Of all orders of ${seller}, ${money(balance.paid_out, balance.currency)}
      is paid out and ${money(balance.payable, balance.currency)} is payable.` },
    delayed && { title: 'Delayed',
      detail: html`The money becomes payable to ${seller} at ${time(delayed.payable_at)}.` },
    has('PAID') && { title: 'Waiting for delivery', detail: html`The money can then be paid out to ${seller}.` },
  ].filter(Boolean);
}

/** @param {Json} payment @param {Json[]} refunds @param {Json[]} disputes */
async function story(payment, refunds, disputes) {
  const sellers = new Set(payment.orders.map((/** @type {Json} */ order) => order.seller_id));
  const last = payment.attempts.at(-1);
  const dated = [
    ...payment.attempts.map((/** @type {Json} */ one) => ({ title: 'Charge', at: one.time,
      detail: html`${one.result}${one === last && one.retry_at
        ? html`; next attempt at ${time(one.retry_at)}` : ''}` })),
    ...refunds.map((one) => ({ title: html`Refund of ${money(one.amount, one.currency)} ${status(one.status)}`,
      at: one.created_at, detail: html`${id(one.refund_id)} ${one.last_result}` })),
    ...disputes.map((one) => ({ title: html`Dispute of ${money(one.amount, one.currency)} ${disputeBadge(one)}`,
      at: one.created_at, detail: one.reason })),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  const waiting = { title: 'Waiting for the buyer', detail: html`The page expires at ${time(payment.expires_at)}.` };
  return timeline([{ title: 'Created', detail: `For the buyer ${payment.buyer}` }, ...dated,
    ...payment.status === 'REQUIRES_ACTION' ? [waiting] : [],
    ...(await Promise.all([...sellers].map((name) => settlement(payment, name)))).flat()]);
}

/** @type {import('../../core/router.js').View} */
export async function paymentPage({ name }) {
  const payment = await get(path(name));
  const { currency } = payment;
  const own = { payment_id: name, limit: 1000 };
  // This filter scans the archive, so it is asked only if it can find something.
  const hasRefunds = payment.status !== 'SUCCEEDED' || ![payment.owed, payment.refunded].every(isZero)
    || payment.orders.some((/** @type {Json} */ order) => !isZero(order.refunds_failed));
  const [{ refunds }, { disputes }] = await Promise.all([
    hasRefunds ? get('/v1/refunds', own) : { refunds: [] }, get('/v1/disputes', own)]);
  return html`${heading(html`${money(payment.amount, currency)} ${paymentBadge(payment, refunds)}`, {
    parents: [{ text: 'Payments', href: '/console/payments' }], about: id(name),
    actions: [changes(payment), hasDebt(payment) ? endDebt(name) : nothing] })}
  ${columns(card('Timeline', await story(payment, refunds, disputes)), card('Payment', facts({
    Buyer: link(url`/console/payments?buyer=${payment.buyer}`, payment.buyer), Description: payment.description,
    Provider: `${payment.provider}, ${payment.mode} mode`, Refunded: unlessZero(payment.refunded, currency),
    Disputed: unlessZero(payment.disputed, currency), 'Charged back': unlessZero(payment.charged_back, currency),
    Correction: unlessZero(payment.correction, currency), 'Provider\'s fee': unlessZero(payment.provider_fee, currency),
    'Owed to the buyer': unlessZero(payment.owed, currency),
    Unassigned: unlessZero(payment.unassigned, currency), ...metadataOf(payment.metadata),
  })))}
  ${card('Orders', table('Orders', [
    { label: 'Order', cell: (row) => html`${id(row.order_id)} ${row.description}` },
    amountColumn('Amount'), amountColumn('Refunded', 'refunded'),
    { label: 'Status', cell: (row) => (row.status === 'OPEN' ? badge('unpaid') : status(row.status)) },
    { label: 'Seller', cell: (row) => to('seller', row.seller_id) },
    { label: '', cell: (row) => html`<div class="row">${endDelay(payment, row)}${orderActions(payment, row)}</div>` },
  ], payment.orders.map((/** @type {Json} */ order) => ({ ...order, currency }))))}
  ${source(path(name), payment)}`;
}
