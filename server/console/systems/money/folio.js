/** The folio of a reservation, with the credits that the desk gives and voids. */
import { get, send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { card, money, nothing, table } from '../../core/ui.js';
import { isZero } from './common.js';

/** @typedef {import('../../core/api.js').Json} Json */

const path = (/** @type {Json} */ stay) => url`/v1/reservations/${stay.reservation_id}`;

/** @param {Json} stay */
const giveCredit = (stay) => action({
  label: 'Give credit', grant: `hotel:operate:${stay.hotel_id}`, style: 'small',
  about: 'Lowers the price. What the guest has paid beyond the rest goes back.',
  fields: [{ name: 'amount', label: 'Amount' }, { name: 'reason', label: 'Reason' }],
  run: (values, key) => send('POST', `${path(stay)}/credits`, { ...values, credit_id: key })
    .then(() => ({ message: 'The credit is given.' })),
});

/** @param {Json} stay @param {Json} line */
const voidCredit = (stay, line) => action({
  label: 'Void', grant: `hotel:operate:${stay.hotel_id}`, style: 'small danger',
  about: 'The guest then owes the money that this credit has brought back.',
  run: () => send('POST', path(stay) + url`/credits/${line.credit_id}/void`, {})
    .then(() => ({ message: 'The credit is voided.' })),
});

/** @param {Json} payment */
const paymentRows = ({ reference, amount, returned }) => [
  { kind: 'payment', description: reference, amount: `-${amount}` },
  ...isZero(returned) ? [] : [{ kind: 'returned', description: reference, amount: returned }]];

/** @param {Json} stay */
export async function folioCard(stay) {
  const { lines, payments, balance, currency } = await get(`${path(stay)}/folio`);
  return card('Folio', table('Folio', [
    { label: 'Kind', cell: (row) => row.kind },
    { label: 'Item', cell: (row) => row.description },
    { label: 'Amount', number: true, cell: (row) => money(row.amount, currency) },
    { label: '', cell: (row) => (row.credit_id ? voidCredit(stay, row) : nothing) },
  ], [...lines, ...payments.flatMap(paymentRows), { kind: 'balance', description: '', amount: balance }]),
  payments.length > 0 ? giveCredit(stay) : nothing);
}
