/** The section of payments, with its lists of refunds, disputes and stuck work. */
import { curl, find, get, send, url } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { count, hits, list } from '../../core/list.js';
import { here, query } from '../../core/router.js';
import { card, counted, empty, html, id, money, nothing, sectionHeading, table, time } from '../../core/ui.js';
import { STATUS, amountColumn, outcome, page, statusFilter, to } from './common.js';
import { cancelPayout, endDebt, waive, writeOff } from './debts.js';
import { TEST_CARD, disputeBadge, paymentBadge, paymentPage, retry } from './payment.js';
import { entryList, reconciliationList, reconciliationPage, unresolved } from './reconciliations.js';
import { retryRefund } from './reservations.js';
import { addSeller, payoutList, sellerList, sellerPage } from './sellers.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/ui.js').Column} Column
 */

const NAMED = 5;
const DAY = { name: 'date', label: 'Day in UTC', type: 'date' };

/** @type {Column[]} */
const [PAYMENT, CREATED] = [
  { label: 'Payment', cell: (row) => to('payment', row.payment_id) },
  { label: 'Created', cell: (row) => time(row.created_at) },
];

const testPayment = () => action({
  label: 'Test payment', grant: 'payments:write', style: 'primary',
  about: 'Charges a test card in the sandbox. The payment stays in the books.',
  async fields() {
    const { sellers } = await get('/v1/sellers', { limit: 100 });
    const names = sellers.filter((/** @type {Json} */ one) => !one.closed && !one.seller_id.startsWith('hotel:'))
      .map((/** @type {Json} */ one) => one.seller_id);
    return [{ name: 'seller_id', label: 'Seller', value: names[0], suggestions: names },
      { name: 'amount', label: 'Amount', value: '25.00' }, { name: 'buyer', label: 'Buyer', value: 'test-buyer' },
      { ...TEST_CARD, options: [...TEST_CARD.options ?? [], ['', 'is entered later, on the checkout page']] }];
  },
  async run({ seller_id, amount, buyer, card: chosen }, key) {
    const seller = await find(url`/v1/sellers/${seller_id}`);
    if (!seller) throw invalid('seller_id', 'No seller has this id. Add the seller first.');
    const name = `test-${key}`;
    await send('POST', '/v1/payments', { payment_id: name, buyer, return_url: location.origin + page.payment(name),
      orders: [{ order_id: name, seller_id, amount, currency: seller.currency }] });
    if (chosen) await send('POST', url`/sandbox/payments/${name}/pay`, { card: chosen });
    return { href: page.payment(name) };
  },
});

async function paymentList() {
  const pending = await find('/v1/refunds', { status: 'PENDING', limit: 1000 });
  return list({
    path: '/v1/payments', member: 'payments',
    filters: [statusFilter('REQUIRES_ACTION', 'PROCESSING', 'UNKNOWN', 'SUCCEEDED', 'FAILED', 'CANCELLED'),
      { name: 'buyer', label: 'Buyer' }, DAY],
    none: empty('No payments yet. Add a seller, then send a payment for one of its orders.'),
    columns: [PAYMENT, amountColumn('Amount'),
      { label: 'Status', cell: (row) => paymentBadge(row, pending?.refunds ?? []) },
      { label: 'Buyer', cell: (row) => id(row.buyer) }, CREATED],
  });
}

const refundList = () => list({
  path: '/v1/refunds', member: 'refunds', filters: [statusFilter('PENDING', 'SUCCEEDED', 'FAILED'), DAY],
  none: empty('No refunds yet. An order is refunded on the page of its payment.'),
  columns: [PAYMENT, amountColumn('Refund'), STATUS, { label: 'Last result', cell: (row) => row.last_result }, CREATED],
});

const disputeList = () => list({
  path: '/v1/disputes', member: 'disputes', filters: [statusFilter('INQUIRY', 'OPEN', 'WON', 'LOST', 'CLOSED')],
  none: empty('No buyer\'s bank has disputed a charge.'),
  columns: [PAYMENT, amountColumn('Amount'), { label: 'Status', cell: disputeBadge },
    { label: 'Reason', cell: (row) => row.reason }, amountColumn('Fee', 'fee'), CREATED],
});

/** The node looks a refund or a payout up before it sends it again. @param {string} path @param {Json} body */
const repeat = (path, body) => action({
  label: 'Retry', grant: body.payout_id ? 'payments:operate' : 'payments:write', style: 'small',
  about: 'Repeats the request with the same id, so the money moves at most once.',
  async run() {
    const { status } = await send('POST', path, body);
    return body.payout_id ? outcome(status, 'payout', 'The seller is paid.', 'PAID')
      : outcome(status, 'refund', 'The refund has succeeded.');
  },
});

/** A stuck commission has no action: it waits for the hotel's accounts. @param {Json} stay */
function stayCure(stay) {
  if (stay.overdue === 'refund') return retryRefund(stay, 'small');
  return stay.overdue === 'payment' ? waive(stay, 'small') : nothing;
}

/** @param {Json} stuck a page of the node's list @returns {Json[]} */
function stuckWork({ payments: charges, refunds, payouts, transfers, debts, schedules, sellers, reservations = [] }) {
  return [
    ...charges.map((/** @type {Json} */ one) => (
      { ...one, kind: 'Payment', of: to('payment', one.payment_id), cure: retry(one.payment_id, 'small') })),
    ...refunds.map((/** @type {Json} */ one) => ({ ...one, kind: 'Refund', of: to('payment', one.payment_id),
      cure: repeat(url`/v1/payments/${one.payment_id}/refunds`,
        { refund_id: one.refund_id, order_id: one.order_id, amount: one.amount }) })),
    ...payouts.map((/** @type {Json} */ one) => ({ ...one, kind: 'Payout', of: to('seller', one.seller_id),
      cure: [repeat('/v1/payouts', { payout_id: one.payout_id, seller_id: one.seller_id, amount: one.amount }),
        cancelPayout(one)] })),
    ...transfers.map((/** @type {Json} */ one) => ({ ...one, kind: 'Transfer',
      of: html`${to('account', one.from_account)} to ${to('account', one.to_account)}`,
      last_result: html`The wallet refuses it; next attempt at ${time(one.retry_at)}` })),
    ...debts.map((/** @type {Json} */ one) => ({ ...one, kind: 'Debt', of: to('payment', one.payment_id),
      cure: endDebt(one.payment_id, 'small') })),
    ...schedules.map((/** @type {Json} */ one) => ({ ...one, kind: 'Schedule', of: to('seller', one.seller_id) })),
    ...sellers.map((/** @type {Json} */ one) => ({ ...one, kind: 'Debt', of: to('seller', one.seller_id),
      last_result: 'The seller owes it', cure: writeOff(one, 'small') })),
    ...reservations.map((/** @type {Json} */ one) => ({ ...one, kind: 'Stay', amount: one.balance ?? '0',
      of: to('reservation', one.reservation_id), last_result: `The ${one.overdue} is overdue`, cure: stayCure(one) })),
  ];
}

/** @type {Column[]} */
const STUCK = [
  { label: 'Kind', cell: (row) => row.kind }, { label: 'Of', cell: (row) => row.of }, amountColumn('Amount'),
  { label: 'Due since', cell: (row) => time(row.due_since) },
  { label: 'Last result', cell: (row) => row.cause ? `${row.last_result}: ${row.cause}` : row.last_result },
  { label: '', cell: (row) => html`<div class="row">${row.cure}</div>` },
];

async function stuckList() {
  const stuck = await get('/v1/payments/stuck', { cursor: query('cursor') });
  const none = empty(stuck.next_cursor || query('cursor') ? 'Nothing on this page.' : 'Nothing is stuck.');
  return card('', html`${table('Stuck work', STUCK, stuckWork(stuck), none)}${stuck.next_cursor && html`
    <div class="row end"><a class="button" href=${here({ cursor: stuck.next_cursor })}>Next page</a></div>`}`);
}

/** @param {(hasSandbox: boolean) => Promise<unknown>} content @returns {import('../../core/router.js').View} */
const tab = (content) => async () => {
  const hasSandbox = (await get('/v1/psp')).provider === 'sandbox';
  return html`${sectionHeading(payments, [addSeller(), hasSandbox ? testPayment() : nothing])}
    ${await content(hasSandbox)}`;
};

async function attention() {
  const [stuck, open, mismatches, entries] = await Promise.all([
    get('/v1/payments/stuck'), get('/v1/disputes', { status: 'OPEN', limit: NAMED }), unresolved(),
    get('/v1/psp/entries', { status: 'OPEN', limit: 1 })]);
  const items = stuckWork(stuck).length;
  return [
    ...items > 0 ? [{ href: '/console/payments/stuck',
      text: `Stuck work: ${stuck.next_cursor ? 'at least ' : ''}${counted(items, 'item')}` }] : [],
    ...open.disputes.map((/** @type {Json} */ one) => ({ href: page.payment(one.payment_id),
      text: `${money(one.amount, one.currency)} of the payment ${one.payment_id} is disputed` })),
    ...open.next_cursor ? [{ text: 'More disputes are open', href: '/console/payments/disputes?status=OPEN' }] : [],
    ...mismatches,
    ...entries.entries.length > 0 ? [{ href: '/console/payments/entries?status=OPEN',
      text: 'The provider has open entries, whose money belongs to no order or seller' }] : [],
  ];
}

/** @type {[string, (found: Json) => string][]} Each kind, with the page that shows it. */
const KINDS = [
  ['Payment', (found) => page.payment(found.payment_id)], ['Refund', (found) => page.payment(found.payment_id)],
  ['Dispute', (found) => page.payment(found.payment_id)], ['Seller', (found) => page.seller(found.seller_id)],
  ['Payout', (found) => page.seller(found.seller_id)],
  ['Reconciliation', (found) => page.reconciliation(found.reconciliation_id)],
];

/** @param {string} text */
const search = async (text) => (await Promise.all([
  ...KINDS.map(async ([kind, address]) => {
    const found = await find(url`/v1/${kind.toLowerCase()}s/${text}`);
    return found && { text: `${kind} ${text}`, href: address(found) };
  }),
  find(url`/v1/orders/${text}/payment`).then((found) => found && { href: page.payment(found.payment_id),
    text: `Order ${text}, in a payment of ${money(found.amount, found.currency)} by ${found.buyer}` }),
  hits({ path: '/v1/sellers', member: 'sellers', parameters: { search: text },
    href: url`/console/payments/sellers?search=${text}`,
    hit: (one) => ({ text: `Seller ${one.name}`, href: page.seller(one.seller_id) }) }),
])).flat();

/** @type {import('../../core/router.js').Section} */
export const payments = {
  name: 'payments', title: 'Payments', system: 'payments', manual: 'payments',
  icon: 'M5 5h14a2 2 0 0 1 2 2v10a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V7a2 2 0 0 1 2-2zM3 10h18M7 15h3',
  purpose: 'Card payments, refunds and payouts to your sellers.',
  pages: [
    { path: '', tab: 'Payments', view: tab(paymentList) },
    { path: 'refunds', tab: 'Refunds', view: tab(refundList) },
    { path: 'disputes', tab: 'Disputes', view: tab(disputeList) },
    { path: 'sellers', tab: 'Sellers', view: tab(sellerList) },
    { path: 'payouts', tab: 'Payouts', view: tab(() => payoutList()) },
    { path: 'entries', tab: 'Entries', view: tab(entryList) },
    { path: 'reconciliations', tab: 'Reconciliations', view: tab(reconciliationList) },
    { path: 'stuck', tab: 'Stuck work', view: tab(stuckList) },
    { path: 'payments/:name', view: paymentPage },
    { path: 'sellers/:name', view: sellerPage },
    { path: 'reconciliations/:name', view: reconciliationPage },
  ],
  command: () => curl('PUT', '/v1/sellers/s1', { name: 'Books', currency: 'USD' }),
  count: () => count('/v1/sellers', ['seller', 'sellers']),
  attention,
  search,
};
