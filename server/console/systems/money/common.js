/** The addresses, links and fields that the wallet, the payments and the hotels share. */
import { find, url, withQuery } from '../../core/api.js';
import { readPrefix } from '../../core/session.js';
import { badge, id, money } from '../../core/ui.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/forms.js').Field} Field
 * @typedef {import('../../core/ui.js').Column} Column
 */

const SUGGESTED = 100;

/** @type {Record<string, import('../../core/ui.js').Tone>} */
const TONES = {
  REQUIRES_ACTION: 'warn', PROCESSING: 'warn', UNKNOWN: 'warn', DRAFT: 'warn', HELD: 'warn', INQUIRY: 'warn',
  FROZEN_ALL: 'bad',
  FROZEN_DEBIT: 'warn', FROZEN_CREDIT: 'warn', DELIVERED: 'good', CHARGED_BACK: 'bad', NO_SHOW: 'bad',
};

/** The address of the page of each kind of object. */
export const page = {
  account: (/** @type {string} */ name) => url`/console/wallet/accounts/${name}`,
  person: (/** @type {string} */ name) => url`/console/people/${name}`,
  payment: (/** @type {string} */ name) => url`/console/payments/payments/${name}`,
  seller: (/** @type {string} */ name) => url`/console/payments/sellers/${name}`,
  reconciliation: (/** @type {string} */ name) => url`/console/payments/reconciliations/${name}`,
  hotel: (/** @type {string} */ name) => url`/console/hotels/hotels/${name}`,
  reservation: (/** @type {string} */ name) => url`/console/hotels/reservations/${name}`,
  /** The id of a transfer is unique only for its payer, and that of a capture only for its hold. */
  transfer: (/** @type {Json} */ { transaction_id: name, from_account, to_account, hold_id }) => (
    withQuery(url`/console/wallet/transfers/${name}`, { from_account, to_account, hold_id })),
  hold: (/** @type {Json} */ { hold_id: name, from_account }) => (
    withQuery(url`/console/wallet/holds/${name}`, { from_account })),
};

/** An id as a link to its page; undefined without an id. @param {keyof typeof page} kind @param {Json} name */
export const to = (kind, name) => (name ? id(name, page[kind](name)) : undefined);

/** @param {string} word */
export const status = (word) => badge(word, TONES[word]);

/** @param {string | undefined} amount */
export const isZero = (amount) => !/[1-9]/.test(amount ?? '');

/** An amount that is worth a line only if it is not zero. @param {string} amount @param {string} currency */
export const unlessZero = (amount, currency) => (isZero(amount) ? undefined : money(amount, currency));

/** @param {string} label @param {string} [member] @returns {Column} */
export const amountColumn = (label, member = 'amount') => (
  { label, number: true, cell: (row) => money(row[member], row.currency) });

/** @type {Column} */
export const STATUS = { label: 'Status', cell: (row) => status(row.status) };

/** @param {string[]} words @returns {Field} */
export const statusFilter = (...words) => ({
  name: 'status', label: 'Status',
  options: [['', 'any'], ...words.map((word) => (
    /** @type {[string, string]} */ ([word, word.toLowerCase().replace('_', ' ')])))],
});

/** A user's metadata as facts. @param {Record<string, string>} [metadata] */
export const metadataOf = (metadata = {}) => Object.fromEntries(
  Object.entries(metadata).map(([name, value]) => [`Metadata: ${name}`, value]));

/** @param {Partial<Field>} [field] @returns {Field} */
export const amountField = (field) => (
  { name: 'amount', label: 'Amount', codes: /-exceeds-|^refund-too-large|^insufficient-balance/, ...field });

/** @type {Field} */
export const VALUE_DATE = { name: 'value_date', label: 'Value date', type: 'date', optional: true };

/** The field of a receiving account. @type {Field} */
export const RECEIVER = { name: 'to_account', label: 'To', codes: /^destination-|^currency-mismatch/ };

/** A field that suggests the first accounts; a payer by default. @param {Field} field @returns {Promise<Field>} */
export async function accountField(field) {
  const found = await find('/v1/accounts', { limit: SUGGESTED, prefix: readPrefix('wallet') });
  return { codes: /^(source-|insufficient-funds)/, ...field,
    suggestions: found?.accounts.map((/** @type {Json} */ one) => one.account_id) };
}

/** A field that suggests the currencies that the node knows. @returns {Promise<Field>} */
export async function currencyField() {
  const found = await find('/v1/currencies');
  return { name: 'currency', label: 'Currency', value: 'USD', hint: 'It cannot be changed later.',
    suggestions: found?.currencies.map((/** @type {Json} */ one) => one.code) };
}

/**
 * The result of an action that may not have finished.
 * @param {string} word the status in the answer @param {string} noun @param {string} done the message of a success
 * @param {string} [wanted] the status of a success
 * @returns {import('../../core/forms.js').Result}
 */
export function outcome(word, noun, done, wanted = 'SUCCEEDED') {
  if (word === wanted) return { message: done };
  if (['FAILED', 'REJECTED'].includes(word)) return { message: `The ${noun} has failed.`, tone: 'bad' };
  return { tone: 'warn', message: ['PENDING', 'PROCESSING', 'OPEN'].includes(word) ? `The ${noun} has not finished yet.`
    : `After the ${noun}, the status is ${word.toLowerCase().replace('_', ' ')}.` };
}
