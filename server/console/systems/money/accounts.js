/** Accounts, with their balances over time and their statements. */
import { download, exchange, find, get, messageOf, send, url, withQuery } from '../../core/api.js';
import { chart } from '../../core/chart.js';
import { action, filters, invalid } from '../../core/forms.js';
import { SEARCH, list } from '../../core/list.js';
import { query } from '../../core/router.js';
import { may, readPrefix } from '../../core/session.js';
import {
  card, empty, facts, figures, heading, html, id, link, money, nothing, notice, source, time, toast,
} from '../../core/ui.js';
import { amountColumn, currencyField, isZero, metadataOf, page, status, to, unlessZero } from './common.js';
import { holdAction, holdList, transferAction } from './transfers.js';

/** @typedef {import('../../core/api.js').Json} Json */

const CHARTED = 500;
const VALUE_DATES = [{ name: 'first_value_date', label: 'First value date', type: 'date' },
  { name: 'last_value_date', label: 'Last value date', type: 'date' }];

/** A button that saves a whole list as a file. @param {string} path @param {string} name */
export const exportButton = (path, name) => html`<button type="button" class="small"
  @click=${() => download(path, name).catch((error) => toast(messageOf(error), 'bad'))}>Export CSV</button>`;

export const openAction = () => action({
  label: 'Open account', grant: 'wallet:write',
  fields: async () => [{ name: 'account_id', label: 'Name', value: readPrefix('wallet') }, await currencyField(), {
    name: 'kind', label: 'Kind', options: may('wallet:operate') ? ['customer', 'external', 'system'] : ['customer'],
    hint: 'Money enters the wallet from an external account, which may go below zero.',
  }],
  async run({ account_id: name, ...values }) {
    const response = await exchange('PUT', url`/v1/accounts/${name}`, values);
    if (response.status !== 201) throw invalid('account_id', 'An account has this name already.');
    return { message: 'The account is open.', href: page.account(name) };
  },
});

export const accountList = () => list({
  title: 'Accounts', path: '/v1/accounts', member: 'accounts',
  actions: exportButton(withQuery('/v1/accounts',
    { prefix: query('prefix') || readPrefix('wallet'), search: query('search') }), 'accounts.csv'),
  filters: [SEARCH, { name: 'prefix', label: 'Id begins with', value: readPrefix('wallet') }],
  none: empty('No accounts yet. Open an external one and a customer\'s, then transfer between them.'),
  columns: [
    { label: 'Account', cell: (row) => to('account', row.account_id) },
    amountColumn('Balance', 'posted'),
    { label: 'Held', number: true, cell: (row) => unlessZero(row.held, row.currency) },
    { label: 'Kind', cell: (row) => row.kind },
    { label: 'State', cell: (row) => status(row.state) },
  ],
});

/** @param {string} path @param {Json} account */
function changes(path, { account_id: name, state }) {
  const grant = `wallet:operate:${name}`;
  const reason = { name: 'reason', label: 'Reason', optional: true };
  const post = (/** @type {string} */ verb, /** @type {string} */ message) => (
    (/** @type {Json} */ values) => send('POST', `${path}/${verb}`, values).then(() => ({ message })));
  return [
    action({ label: 'Close', grant, style: 'danger', run: post('close', 'The account is closed.'),
      about: `Closes ${name} for good. It must be empty.` }),
    state === 'OPEN' ? action({
      label: 'Freeze', grant, run: post('freeze', 'The account is frozen.'),
      fields: [{ name: 'direction', label: 'Refuse', options: [['both', 'all transfers'],
        ['debit', 'outgoing transfers'], ['credit', 'incoming transfers']] }, reason],
    }) : action({ label: 'Unfreeze', grant, fields: [reason], run: post('unfreeze', 'The account is open again.') }),
    holdAction(name),
    transferAction(name),
  ];
}

/** The name of a row without money, such as "account opened". @param {string} type */
const spaced = (type) => type.replace(/(?<=.)[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** @param {string} path @param {Json} account @param {string} [until] */
function statement(path, { account_id: name, currency }, until) {
  const transfer = (/** @type {Json} */ { transaction_id, direction, counterparty }) => page.transfer(
    { transaction_id, from_account: direction === 'debit' ? name : counterparty });
  const signed = (/** @type {Json} */ row) => `${row.direction === 'debit' ? '-' : '+'}${money(row.amount)}`;
  const dates = Object.fromEntries(VALUE_DATES.map((field) => [field.name, query(field.name)]));
  const isByValueDate = Object.values(dates).some(Boolean);
  const range = isByValueDate ? dates : { to: until };
  return list({
    title: isByValueDate ? 'Statement by value date, as booked now' : 'Statement',
    path: `${path}/statement`, member: 'rows',
    parameters: { order: 'desc', ...range }, filters: VALUE_DATES,
    actions: exportButton(withQuery(`${path}/statement`, range), `${name}.csv`), none: empty('No entries.'),
    columns: [
      { label: 'Entry', cell: (row) => (isZero(row.amount) || !row.transaction_id
        ? spaced(row.type) : link(transfer(row), row.description || row.transaction_id)) },
      { label: 'Amount', number: true, cell: (row) => (isZero(row.amount) ? undefined : signed(row)) },
      { label: 'Balance', number: true, cell: (row) => money(row.balance_after, currency) },
      { label: 'With', cell: (row) => to('account', row.counterparty) },
      { label: 'Value date', cell: (row) => row.value_date && html`<time>${row.value_date}</time>` },
      { label: 'Time', cell: (row) => time(row.time) },
    ],
  });
}

/** @param {string} path @param {string} currency @param {string} [until] */
async function history(path, currency, until) {
  const { rows, closing, next_cursor: more } = await get(`${path}/statement`,
    { order: 'desc', limit: CHARTED, to: until });
  const points = rows.reverse().map((/** @type {Json} */ row) => [Date.parse(row.time), Number(row.balance_after)]);
  const end = Math.max(Math.min(Date.now(), Date.parse(until ?? '') || Infinity), points.at(-1)?.[0] ?? 0);
  return card('Balance over time', html`
    ${filters([{ name: 'at', label: 'Show the account at', type: 'datetime-local' }], 'Show')}
    ${chart(`The balance over time, ${money(closing.balance, currency)} at the end`,
    { stepped: true, series: [{ label: currency, points: [...points, [end, Number(closing.balance)]] }] })}
    ${more && html`<p class="quiet">The chart has the last ${CHARTED} entries.</p>`}`);
}

/** @type {import('../../core/router.js').View} */
export async function accountPage({ name }) {
  const path = url`/v1/accounts/${name}`;
  const account = await get(path);
  const { currency } = account;
  const at = new Date(query('at')).toJSON() ?? undefined;
  const day = query('last_value_date');
  const [balance, curve, entries, holds, dated] = await Promise.all([
    at ? find(`${path}/balance`, { at_time: at }) : account, history(path, currency, at), statement(path, account, at),
    isZero(account.held) || at ? nothing : holdList(name),
    day && find(`${path}/balance`, { value_date: day, at_time: at })]);
  return html`${heading(html`${name} ${status(account.state)}`, {
    parents: [{ text: 'Wallet', href: '/console/wallet' }],
    actions: account.state === 'CLOSED' ? nothing : changes(path, account) })}
  ${at && notice(html`${balance ? 'This is the account at' : 'The node has no balance of this account at'} ${time(at)}.
    ${link(page.account(name), 'Show it now')}`)}
  ${balance && figures({ Balance: money(balance.posted, currency), Held: money(balance.held, currency),
    Incoming: money(balance.incoming, currency), Available: money(balance.available, currency) })}
  ${curve}${holds}
  ${dated && notice(`By value date, the balance at the end of ${day} is ${money(dated.posted, currency)}.`)}${entries}
  ${card('Details', facts({
    Kind: account.kind, Currency: id(currency), 'Overdraft limit': unlessZero(account.overdraft_limit, currency),
    Opened: time(account.opened_at), Stripes: account.stripes, ...metadataOf(account.metadata),
  }))}
  ${source(path, account)}`;
}
