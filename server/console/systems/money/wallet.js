/** The section of the wallet, with its live events and its trial balance. */
import { curl, find, get, send, url, withQuery } from '../../core/api.js';
import { filters } from '../../core/forms.js';
import { hits } from '../../core/list.js';
import { query } from '../../core/router.js';
import { readPrefix } from '../../core/session.js';
import {
  badge, card, counted, empty, html, id, money, number, part, sectionHeading, source, table, time,
} from '../../core/ui.js';
import { accountList, accountPage, openAction } from './accounts.js';
import { VALUE_DATE, amountColumn, isZero, page, to } from './common.js';
import { PARTIES, holdAction, holdList, holdPage, transferAction, transferList, transferPage } from './transfers.js';

/** @typedef {import('../../core/api.js').Json} Json */

const SHOWN = 25;
const READ = 1000;
const LATE_MILLIS = 30_000;
const BUSINESS_EVENTS = 'transfer.*,hold.*,account.*';

/** The events that this tab has read, newest first. @type {{account: string, cut: string, events: Json[]}} */
let tail = { account: '', cut: 'now', events: [] };

/** Reads on from the last event. A tab that falls behind skips to the present. */
async function newEvents() {
  const account = query('account_id');
  const before = tail.account === account ? tail : { cut: 'now', events: [] };
  const read = await send('GET', withQuery('/v1/events',
    { from: before.cut, account_id: account, types: BUSINESS_EVENTS, limit: READ }), undefined,
  { Accept: 'application/json' });
  const events = [...read.events.reverse(), ...before.events].slice(0, SHOWN);
  tail = { account, events, cut: read.next_cursor ? 'now' : read.cut };
  const address = (/** @type {Json} */ row) => (row.type.startsWith('hold') ? page.hold(row) : page.transfer(row));
  return table('Events', [
    { label: 'Event', cell: (row) => id(row.type, row.from_account ? address(row) : page.account(row.account_id)) },
    amountColumn('Amount'),
    { label: 'Account', cell: (row) => to('account', row.from_account ?? row.account_id) }, PARTIES[1],
    { label: 'Time', cell: (row) => time(row.time) },
  ], events.map((event) => ({ ...event.data, type: event.type, time: event.time })),
  empty('Waiting for the next transfer, hold or change of an account.'));
}

const live = async () => card('Live events', html`${filters([{ name: 'account_id', label: 'Account' }])}
  ${await part(newEvents)}<p class="quiet">Above ${number(READ)} events a second, this list skips some.</p>`);

/** @param {Json} transfer */
const isLate = (transfer) => Date.now() - Date.parse(transfer.time) > LATE_MILLIS;

async function books() {
  const day = query('value_date');
  const path = withQuery('/v1/audit/trial-balance', { value_date: day, at_time: new Date(query('at')).toJSON() });
  const [balance, transit] = await Promise.all([get(path), get('/v1/audit/in-transit')]);
  const parts = balance.partitions.flatMap((/** @type {Json} */ { partition, currencies }) => (
    currencies.map((/** @type {Json} */ one) => ({ partition, ...one }))));
  const currency = { label: 'Currency', cell: (/** @type {Json} */ row) => id(row.currency) };
  const customers = amountColumn('Customers', 'posted_customers');
  return html`${card(day ? `Trial balance by value date, at the end of ${day}` : 'Trial balance', html`
    <p class="quiet">All balances of a currency and the money in transit add up to zero.</p>
    ${table('Trial balance', [currency, customers, amountColumn('In transit', 'in_transit'), amountColumn('Sum', 'sum'),
    { label: 'Result', cell: (row) => (isZero(row.sum) ? badge('balanced', 'good') : badge('not balanced', 'bad')) },
  ], balance.totals, empty('No accounts yet.'))}`,
  balance.balanced ? badge('balanced', 'good') : badge('not balanced', 'bad'))}
  ${card('Money in transit now', table('Money in transit', [
    { label: 'Transfer', cell: (row) => id(row.transaction_id,
      page.transfer({ transaction_id: row.transaction_id, from_account: row.coordinator_account })) },
    amountColumn('Amount'), ...PARTIES,
    { label: 'Since', cell: (row) => html`${time(row.time)} ${isLate(row) ? badge('late', 'bad') : ''}` },
  ], transit.rows.slice(0, SHOWN), empty('No transfer is between two partitions.')),
  counted(transit.total, 'transfer'))}
  ${balance.partitions.length > 1 && parts.length > 0 ? card('By partition', table('By partition', [
    { label: 'Partition', cell: (row) => row.partition }, currency,
    { label: 'Accounts', number: true, cell: (row) => number(row.accounts) }, customers, amountColumn('Sum', 'sum'),
  ], parts)) : ''}
  ${source(path, balance)}`;
}

/** The filters stay while the node refuses their values or builds its index. */
const datedBooks = async () => [
  filters([VALUE_DATE, { name: 'at', label: 'As booked until', type: 'datetime-local' }], 'Show'), await part(books)];

/** A page of the section. @param {() => Promise<unknown>} content @param {() => unknown} [other] an action */
const tab = (content, other = openAction) => async () => (
  html`${sectionHeading(wallet, [other(), transferAction()])}${await part(content)}`);

/** @param {string} text */
async function search(text) {
  const transfers = (/** @type {string} */ member) => hits({
    path: '/v1/transfers', member: 'transfers', parameters: { [member]: text },
    href: withQuery('/console/wallet/transfers', { [member]: text, minutes: 'all' }),
    hit: (one) => ({ href: page.transfer(one),
      text: `Transfer of ${money(one.amount, one.currency)} from ${one.from_account} to ${one.to_account}` }),
  });
  const account = (/** @type {Json} */ one) => ({ href: page.account(one.account_id),
    text: [`Account ${one.account_id}`, one.metadata?.name, one.metadata?.email].filter(Boolean).join(', ') });
  return (await Promise.all([
    find(url`/v1/accounts/${text}`).then((found) => found && account(found)),
    hits({ path: '/v1/accounts', member: 'accounts', parameters: { prefix: readPrefix('wallet'), search: text },
      hit: account, href: url`/console/wallet?search=${text}` }),
    transfers('transaction_id'), transfers('reference'),
    hits({ path: '/v1/holds', member: 'holds', parameters: { search: text },
      href: '/console/wallet/holds', hit: (one) => ({ text: `Hold on ${one.from_account}`, href: page.hold(one) }) }),
  ])).flat();
}

async function count() {
  const { sums } = await get('/v1/balances/sum', { prefix: readPrefix('wallet') });
  return { count: sums.reduce((/** @type {number} */ all, /** @type {Json} */ one) => all + one.accounts, 0),
    unit: /** @type {[string, string]} */ (['account', 'accounts']) };
}

/** @type {import('../../core/router.js').Section} */
export const wallet = {
  name: 'wallet', title: 'Wallet', system: 'wallet', manual: 'transfers',
  icon: 'M4 7v10a2 2 0 0 0 2 2h14V9H6a2 2 0 0 1 0-4h12v4M16 14h.5',
  purpose: 'Accounts and transfers in a double-entry ledger.',
  pages: [
    { path: '', tab: 'Accounts', view: tab(accountList) },
    { path: 'transfers', tab: 'Transfers', view: tab(transferList) },
    { path: 'holds', tab: 'Holds', view: tab(holdList, holdAction) },
    { path: 'events', tab: 'Live events', view: tab(live) },
    { path: 'trial-balance', tab: 'Trial balance', view: tab(datedBooks) },
    { path: 'accounts/:name', view: accountPage },
    { path: 'transfers/:name', view: transferPage },
    { path: 'holds/:name', view: holdPage },
  ],
  command: () => curl('PUT', '/v1/accounts/alice', { currency: 'USD' }),
  count,
  attention: async () => ((await get('/v1/audit/in-transit')).rows.some(isLate)
    ? [{ text: 'Transfers between partitions are late', href: '/console/wallet/trial-balance' }] : []),
  search,
};
