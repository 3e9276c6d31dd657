/** Transfers and holds. */
import { Problem, find, get, send, url, withQuery } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { list } from '../../core/list.js';
import { go, here, query } from '../../core/router.js';
import {
  badge, card, columns, empty, facts, figures, heading, html, id, link, money, nothing, source, table, tabs, time,
  timeline,
} from '../../core/ui.js';
import {
  RECEIVER, STATUS, VALUE_DATE, accountField, amountColumn, amountField, metadataOf, outcome, page, status,
  statusFilter, to, unlessZero,
} from './common.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/ui.js').Column} Column
 */

const MINUTE_MILLIS = 60_000;
const PERIODS = [['5', '5 minutes'], ['60', 'Hour'], ['', 'Day'], ['43200', '30 days'], ['all', 'All time']];
const DAY_MINUTES = 1440;
const PROTOCOLS = { local: 'in one partition', saga: 'as a saga', tcc: 'by try, confirm and cancel' };
const TRANSFERS = [{ text: 'Wallet', href: '/console/wallet' },
  { text: 'Transfers', href: '/console/wallet/transfers' }];
const HOLDS = [TRANSFERS[0], { text: 'Holds', href: '/console/wallet/holds' }];

/** @type {Column[]} */
export const PARTIES = [
  { label: 'From', cell: (row) => to('account', row.from_account) },
  { label: 'To', cell: (row) => to('account', row.to_account) },
];

/** @type {Column[]} */
const COLUMNS = [
  { label: 'Transfer', cell: (row) => id(row.transaction_id, page.transfer(row)) },
  amountColumn('Amount'), STATUS, { label: 'Time', cell: (row) => time(row.time) }, ...PARTIES,
];

/** @type {Column[]} */
const HOLD_COLUMNS = [
  { label: 'Hold', cell: (row) => id(row.hold_id, page.hold(row)) }, amountColumn('Remaining', 'remaining'),
  STATUS, ...PARTIES, { label: 'Expires', cell: (row) => time(row.expires_at ?? 'never') },
];

/** A reference, as a link to all its movements. @param {Json} movement */
const referenceOf = ({ reference }) => (
  reference && link(url`/console/wallet/transfers?reference=${reference}`, reference));

/** Completes the request of a transfer or a hold. @param {Json} values @param {string} key */
async function payable(values, key) {
  const payer = await find(url`/v1/accounts/${values.from_account}`);
  if (!payer) throw invalid('from_account', 'No account that this key can read has this name.');
  return { ...values, currency: payer.currency, transaction_id: key };
}

/** @param {string} from @param {boolean} isReceiverOptional */
const partyFields = async (from, isReceiverOptional) => {
  const payer = await accountField({ name: 'from_account', label: 'From', value: from });
  return [payer, { ...payer, ...RECEIVER, value: '', optional: isReceiverOptional },
    amountField({ hint: 'In the currency of the payer, such as 25.00' }),
    { name: 'reference', label: 'Reference', optional: true }];
};

export const transferAction = (from = '', style = 'primary') => action({
  label: 'Transfer', grant: from ? `wallet:write:${from}` : 'wallet:write', style,
  fields: async () => [...await partyFields(from, false),
    { name: 'description', label: 'Description', optional: true }, VALUE_DATE],
  async run(values, key) {
    const request = await payable(values, key);
    const answer = await send('POST', '/v1/transfers', request);
    return { ...outcome(answer.status, 'transfer', 'The transfer is booked.'), href: page.transfer(request) };
  },
});

export const holdAction = (from = '', style = '') => action({
  label: 'Place hold', grant: from ? `wallet:write:${from}` : 'wallet:write', style,
  about: 'The money stays in the account, but cannot be spent.',
  fields: async () => [...await partyFields(from, true), { name: 'expires_in', label: 'Expires after seconds',
    type: 'number', optional: true, hint: 'A week by default; never with 0' }],
  async run(values, key) {
    const hold = await send('POST', '/v1/holds', await payable(values, key));
    return { ...outcome(hold.status, 'hold', 'The hold is placed.', 'HELD'),
      href: page.hold({ ...values, hold_id: key }) };
  },
});

/** The API lists transfers oldest first, so the list starts at a recent time. */
export async function transferList() {
  const chosen = query('minutes');
  const minutes = Number(chosen) || DAY_MINUTES;
  const reference = query('reference');
  const from = chosen === 'all' || reference ? undefined
    : new Date(Date.now() - minutes * MINUTE_MILLIS).toISOString();
  const address = (/** @type {string} */ value) => here({ minutes: value, transfers_cursor: '' });
  const holds = reference && (await find('/v1/transfers', { reference }))?.holds;
  const transfers = await list({
    title: 'Transfers, oldest first', path: '/v1/transfers', member: 'transfers', columns: COLUMNS,
    actions: reference ? nothing
      : tabs(PERIODS.map(([value, text]) => ({ text, href: address(value) })), address(chosen), 'Period'),
    parameters: { from },
    filters: [{ name: 'account_id', label: 'Account' }, { name: 'transaction_id', label: 'Transfer id' },
      { name: 'reference', label: 'Reference' }, statusFilter('SUCCEEDED', 'REJECTED')],
    none: empty('No transfers in this period. Choose a longer one, or make a transfer.'),
  });
  return [transfers, holds?.length > 0 ? card('Holds with this reference', table('Holds', HOLD_COLUMNS, holds)) : ''];
}

/** @param {Json} transfer */
const reverse = (transfer) => action({
  label: 'Reverse', grant: 'wallet:write:', style: 'danger',
  about: 'Posts an opposite transfer. The original stays in the books.',
  fields: [amountField({ optional: true, hint: 'All that is left by default' }),
    ...transfer.legs?.length > 1
      ? [{ name: 'leg', label: 'Leg', type: 'number', optional: true, hint: 'Required with an amount' }] : [],
    { name: 'description', label: 'Reason', optional: true }, VALUE_DATE],
  async run(values, key) {
    const answer = await send('POST', url`/v1/transfers/${transfer.transaction_id}/reverse`, {
      ...values, transaction_id: key, from_account: transfer.from_account, hold_id: transfer.hold_id ?? undefined,
      to_account: transfer.legs ? undefined : transfer.to_account,
    });
    return outcome(answer.status, 'reversal', 'The reversal is booked.');
  },
});

/** @param {Json} answer */
function phases({ protocol, rows }) {
  return html`<p class="quiet">Executed ${Reflect.get(PROTOCOLS, protocol)}.</p>${timeline(rows.map(
    (/** @type {Json} */ row) => ({
      title: html`${row.branch} · ${row.phase} ${badge(row.state)}`,
      at: row.time,
      detail: [`Partition ${row.partition}`, row.position && `position ${row.position}`,
        row.attempts > 1 && `${row.attempts} attempts`, row.last_error].filter(Boolean).join(', '),
    })))}`;
}

/** The transfers of all payers with an id. @param {string} name */
async function choice(name) {
  const { transfers, next_cursor: more } = await get('/v1/transfers', { transaction_id: name });
  if (transfers.length === 0 && !more) throw new Problem(404, 'No transfer has this id.');
  if (transfers.length === 1) go(page.transfer(transfers[0]), true);
  return html`${heading(name, { parents: TRANSFERS })}${await list({
    title: 'Transfers with this id', path: '/v1/transfers', member: 'transfers', columns: COLUMNS,
    parameters: { transaction_id: name }, none: empty('None in this part of the log.'),
  })}`;
}

/** @type {import('../../core/router.js').View} */
export async function transferPage({ name }) {
  if (!query('from_account')) return choice(name);
  const scope = { from_account: query('from_account'), to_account: query('to_account'), hold_id: query('hold_id') };
  const path = url`/v1/transfers/${name}`;
  const [transfer, steps] = await Promise.all([get(path, scope), find(`${path}/phases`, scope)]);
  const { amount, currency, reversed, legs } = transfer;
  // The legs of a group have several receivers, so the id alone names its reversal.
  const opposite = (/** @type {string} */ other) => id(other, page.transfer(
    { transaction_id: other, from_account: legs?.length > 1 ? '' : transfer.to_account }));
  return html`${heading(html`${money(amount, currency)} ${status(transfer.status)}`, {
    parents: TRANSFERS, about: id(name),
    actions: transfer.status === 'SUCCEEDED' && (legs?.length > 1 || reversed !== amount) ? reverse(transfer) : nothing,
  })}
  ${columns(card('Transfer', facts({
    From: to('account', transfer.from_account), To: to('account', transfer.to_account), Time: time(transfer.time),
    'Rejected with': transfer.code && id(transfer.code), Description: transfer.description,
    Reference: referenceOf(transfer), 'Value date': transfer.value_date, Reversed: unlessZero(reversed, currency),
    Reverses: transfer.reverses && opposite(transfer.reverses),
    Hold: transfer.hold_id && id(transfer.hold_id, page.hold(transfer)), ...metadataOf(transfer.metadata),
  })), steps && card('Phases', phases(steps)))}
  ${legs?.length > 1 ? card('Legs', table('Legs', [{ label: 'Leg', cell: (row) => row.leg }, ...PARTIES,
    amountColumn('Amount'), amountColumn('Reversed', 'reversed')], legs)) : nothing}
  ${transfer.reversals.length > 0 ? card('Reversals', table('Reversals', [
    { label: 'Transfer', cell: (row) => opposite(row.transaction_id) },
    { label: 'Amount', number: true, cell: (row) => money(row.amount, currency) }], transfer.reversals)) : nothing}
  ${source(withQuery(path, scope), transfer)}`;
}

/** The open holds of one payer, or of all. @param {string} [payer] */
export const holdList = (payer) => list({
  title: 'Open holds', path: '/v1/holds', member: 'holds', parameters: { account_id: payer },
  filters: payer ? [] : [{ name: 'account_id', label: 'Payer' }],
  none: empty('No open holds. Place one to reserve money for a later payment.'),
  columns: HOLD_COLUMNS,
});

/** @param {string} path @param {Json} hold */
const holdChanges = (path, { from_account, to_account: receiver, remaining, currency }) => [
  action({
    label: 'Capture', grant: `wallet:write:${from_account}`, style: 'primary', about: 'Pays from the hold.',
    fields: async () => [...receiver ? [] : [await accountField(RECEIVER)],
      amountField({ value: remaining }),
      { name: 'final', label: 'Release the rest', type: 'checkbox' }],
    async run(values, key) {
      const answer = await send('POST', `${path}/capture`, { ...values, from_account, transaction_id: key });
      return outcome(answer.status, 'capture', `${money(answer.amount, currency)} is captured.`);
    },
  }),
  action({
    label: 'Void', grant: `wallet:write:${from_account}`, style: 'danger',
    about: `Releases ${money(remaining, currency)} to ${from_account}.`,
    run: async (_, key) => outcome((await send('POST', `${path}/void`, { from_account, transaction_id: key })).status,
      'void', 'The hold is voided.', 'VOIDED'),
  }),
];

/** @type {import('../../core/router.js').View} */
export async function holdPage({ name }) {
  const path = url`/v1/holds/${name}`;
  const scoped = withQuery(path, { from_account: query('from_account') });
  const hold = await get(scoped);
  const { currency } = hold;
  return html`${heading(html`Hold ${status(hold.status)}`, {
    parents: HOLDS, about: id(name), actions: hold.status === 'HELD' ? holdChanges(path, hold) : nothing })}
  ${figures({ Amount: money(hold.amount, currency), Captured: money(hold.captured, currency),
    Remaining: money(hold.remaining, currency) })}
  ${card('Details', facts({
    From: to('account', hold.from_account), To: to('account', hold.to_account) ?? 'Named by each capture',
    Reference: referenceOf(hold),
    Time: time(hold.time), Expires: time(hold.expires_at ?? 'never'), 'Rejected with': hold.code && id(hold.code),
  }))}
  ${source(scoped, hold)}`;
}
