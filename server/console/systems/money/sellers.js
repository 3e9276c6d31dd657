/** Sellers and their payouts. */
import { find, get, getToEdit, send, url } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { SEARCH, list } from '../../core/list.js';
import {
  badge, card, empty, facts, figures, heading, html, id, money, nothing, source, table, time,
} from '../../core/ui.js';
import { STATUS, amountColumn, amountField, currencyField, outcome, page, statusFilter, to } from './common.js';
import { cancelPayout, writeOff } from './debts.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/forms.js').Field} Field
 */

const grant = 'payments:operate';
const HOTEL = 'hotel:';
const path = (/** @type {string} */ name) => url`/v1/sellers/${name}`;
const state = (/** @type {Json} */ seller) => badge(seller.closed ? 'closed' : 'active');

/** @param {Json} [seller] @returns {Field[]} */
const fields = (seller) => [
  { name: 'name', label: 'Name', value: seller?.name },
  { name: 'fee_percent', label: 'Your fee in percent', value: seller?.fee_percent, optional: true },
  { name: 'stripe_account', label: 'Stripe account', value: seller?.stripe_account ?? '', optional: true },
];

export const addSeller = () => action({
  label: 'Add seller', grant,
  fields: async () => [{ name: 'seller_id', label: 'Id' }, ...fields(), await currencyField()],
  async run({ seller_id: name, ...values }) {
    if (await find(path(name))) throw invalid('seller_id', 'A seller has this id already.');
    await send('PUT', path(name), values);
    return { message: 'The seller is added.', href: page.seller(name) };
  },
});

export const sellerList = () => list({
  path: '/v1/sellers', member: 'sellers', filters: [SEARCH],
  none: empty('No sellers yet. Add one: every order belongs to a seller.'),
  columns: [
    { label: 'Seller', cell: (row) => to('seller', row.seller_id) },
    { label: 'Name', cell: (row) => row.name },
    { label: 'Status', cell: state },
    { label: 'Currency', cell: (row) => row.currency },
    { label: 'Fee', number: true, cell: (row) => `${row.fee_percent} %` },
  ],
});

/** The payouts of one seller, or of all. @param {string} [seller] */
export const payoutList = (seller) => list({
  title: seller && 'Payouts', path: '/v1/payouts', member: 'payouts', parameters: { seller_id: seller },
  filters: seller ? [] : [statusFilter('PROCESSING', 'PAID', 'FAILED'), { name: 'seller_id', label: 'Seller' }],
  none: empty('No payouts yet. The money of a delivered order can be paid out on the page of its seller.'),
  columns: [
    { label: 'Payout', cell: (row) => id(row.payout_id) }, amountColumn('Amount'), STATUS,
    ...seller ? [] : [{ label: 'Seller', cell: (/** @type {Json} */ row) => to('seller', row.seller_id) }],
    { label: 'Paid by', cell: (row) => (row.manual ? 'you' : row.provider) },
    { label: 'Last result', cell: (row) => row.last_result },
    { label: '', cell: (row) => html`<div class="row">${row.status === 'PROCESSING' ? cancelPayout(row) : ''}</div>` },
  ],
});

/** @param {Json} seller @param {Json} balance @param {Record<string, string>} headers */
const changes = (seller, balance, headers) => [
  action({
    label: seller.closed ? 'Reopen' : 'Close', grant, style: seller.closed ? '' : 'danger',
    about: seller.closed ? 'The seller takes new payments again.' : 'The seller takes no new payments.',
    run: () => send('POST', `${path(seller.seller_id)}/${seller.closed ? 'reopen' : 'close'}`, {})
      .then(() => ({ message: `The seller is ${seller.closed ? 'open again' : 'closed'}.` })),
  }),
  action({
    label: 'Edit', grant, fields: fields(seller),
    run: (values) => send('PUT', path(seller.seller_id),
      { currency: seller.currency, fee_percent: null, stripe_account: null, ...values }, headers)
      .then(() => ({ message: 'The seller is saved.' })),
  }),
  balance.payable.startsWith('-') ? writeOff({ ...balance, amount: balance.payable }) : nothing,
  action({
    label: 'Pay out', grant, style: 'primary',
    about: balance.payable.startsWith('-')
      ? `Nothing is payable: ${seller.name} owes ${money(balance.payable.slice(1), balance.currency)}.`
      : `${money(balance.payable, balance.currency)} is payable to ${seller.name}.`,
    fields: [amountField({ value: Number(balance.payable) > 0 ? balance.payable : '' }),
      { name: 'manual', label: 'I have paid the seller myself', type: 'checkbox' }],
    async run(values, key) {
      const payout = await send('POST', '/v1/payouts', { ...values, payout_id: key, seller_id: seller.seller_id });
      return outcome(payout.status, 'payout', values.manual ? 'The payout is booked.' : 'The seller is paid.', 'PAID');
    },
  }),
];

/** @param {string} name */
const orderList = (name) => list({
  title: 'Orders', path: `${path(name)}/statement`, member: 'orders', none: empty('No paid orders yet.'),
  columns: [
    { label: 'Payment', cell: (row) => to('payment', row.payment_id) }, amountColumn('Amount'), STATUS,
    amountColumn('Refunded', 'refunded'), amountColumn('Fee', 'fee'),
    { label: 'Created', cell: (row) => time(row.created_at) },
  ],
});

/** @type {import('../../core/router.js').View} */
export async function sellerPage({ name }) {
  const [{ document: seller, headers }, balance] = await Promise.all(
    [getToEdit(path(name)), get(`${path(name)}/balance`)]);
  const [orders, payouts] = await Promise.all([orderList(name), payoutList(name)]);
  const { currency } = balance;
  return html`${heading(html`${seller.name} ${state(seller)}`, {
    parents: [{ text: 'Payments', href: '/console/payments' }, { text: 'Sellers', href: '/console/payments/sellers' }],
    about: id(name), actions: changes(seller, balance, headers) })}
  ${figures({ 'Not yet payable': money(balance.pending, currency), Payable: money(balance.payable, currency),
    'Paying out': money(balance.paying_out, currency),
    'Paid out': money(balance.paid_out, currency), Disputed: money(balance.disputed, currency) })}
  ${orders}${payouts}
  ${balance.others.length > 0 ? card('Money of other providers and modes', table('Other money', [
    { label: 'Provider', cell: (row) => `${row.provider}, ${row.mode}` }, amountColumn('Before delivery', 'pending'),
    amountColumn('Payable', 'payable'), amountColumn('Paid out', 'paid_out')], balance.others)) : nothing}
  ${card('Details', facts({
    Fee: `${seller.fee_percent} %`, 'Stripe account': seller.stripe_account,
    Hotel: name.startsWith(HOTEL) ? to('hotel', name.slice(HOTEL.length)) : undefined,
    'Ledger before delivery': to('account', `payments:pending:${name}`),
    'Ledger after delivery': to('account', `payments:payable:${name}`),
  }))}
  ${source(path(name), seller)}`;
}
