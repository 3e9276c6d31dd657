/** Reservations, from the draft to the check-out. */
import { bodyOf, exchange, find, get, send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { may } from '../../core/session.js';
import {
  badge, card, columns, counted, facts, heading, html, id, link, money, nothing, notice, source, time, timeline,
} from '../../core/ui.js';
import {
  RECEIVER, STATUS, accountField, amountColumn, isZero, outcome, page, status, statusFilter, to, unlessZero,
} from './common.js';
import { waive } from './debts.js';
import { folioCard } from './folio.js';

/** @typedef {import('../../core/api.js').Json} Json */

const path = (/** @type {Json} */ stay) => url`/v1/reservations/${stay.reservation_id}`;
const isRefused = (/** @type {string} */ word) => ['OPEN', 'FAILED'].includes(word);
const moneyBadge = (/** @type {string} */ word) => (word === 'OPEN' ? badge('refused', 'bad') : status(word));

/** @type {import('../../core/ui.js').Column} */
export const GUEST = { label: 'Guest', cell: (row) => link(page.reservation(row.reservation_id), row.guest.name) };

/** @type {import('../../core/ui.js').Column} */
export const HOTEL = { label: 'Hotel', cell: (row) => to('hotel', row.hotel_id) };

export const STAY_STATUS = statusFilter(
  'DRAFT', 'PENDING', 'PAID', 'CHECKED_IN', 'CHECKED_OUT', 'NO_SHOW', 'CANCELLED', 'EXPIRED');

/** @type {import('../../core/ui.js').Column[]} */
export const STAY = [
  STATUS,
  { label: 'Rooms', cell: (row) => `${row.rooms} × ${row.room_type}` },
  { label: 'Check-in', cell: (row) => html`<time>${row.check_in}</time>` },
  { label: 'Check-out', cell: (row) => html`<time>${row.check_out}</time>` },
  amountColumn('Total', 'total'),
  { label: 'Balance', number: true, cell: (row) => unlessZero(row.balance, row.currency) },
];

/** @param {Json} stay @param {string} label @param {string} about @param {string} message @param {string} [style] */
const desk = (stay, label, about, message, style) => action({
  label, about, style, grant: `hotel:write:${stay.hotel_id}`,
  run: () => send('POST', `${path(stay)}/${label.toLowerCase().replace(' ', '-')}`, {}).then(() => ({ message })),
});

/** @param {Json} stay @param {string} style */
export const checkIn = (stay, style) => (
  desk(stay, 'Check in', `${stay.guest.name} has arrived.`, 'The guest is checked in.', style));

/** @param {Json} stay */
const payFromWallet = ({ reservation_id, hotel_id: hotel, total, balance = total, currency }) => action({
  label: 'Pay from wallet', grant: `hotel:write:${hotel}`, style: 'primary',
  about: `Debits the account with ${money(balance, currency)}.`,
  fields: async () => [await accountField({ name: 'account_id', label: 'Account' })],
  run: async (values) => outcome((await send('POST', '/v1/reservations', { reservation_id, ...values })).status,
    'payment', 'The reservation is paid.', 'PAID'),
});

/** @param {Json} stay */
const payByCard = ({ reservation_id, hotel_id: hotel, total, balance = total, currency }) => action({
  label: 'Pay by card', grant: `hotel:write:${hotel}`,
  about: `Opens the provider's checkout page for ${money(balance, currency)}, which leads back here.`,
  async run() {
    const back = location.origin + page.reservation(reservation_id);
    const answer = await send('POST', '/v1/reservations', { reservation_id, return_url: back });
    if (!answer.checkout_url) return outcome(answer.status, 'payment', 'The reservation is paid.', 'PAID');
    location.assign(answer.checkout_url);
    return {};
  },
});

/** The second step of a change: the node refuses any other price. @param {Json} stay @param {Json} wanted
 * @param {Json} quote @returns {import('../../core/forms.js').Action} */
function confirmChange(stay, wanted, { total, difference, not_refunded }) {
  const { currency } = stay;
  const moves = stay.status !== 'DRAFT' && !isZero(difference);
  const isDue = moves && !difference.startsWith('-');
  const less = not_refunded ? `, less ${money(not_refunded, currency)} that is unpaid or refunded already` : '';
  const balance = `The guest ${isDue ? 'pays' : 'gets back'} ${money(difference.replace('-', ''), currency)}${less}.`;
  return {
    label: 'Confirm change', grant: `hotel:write:${stay.hotel_id}`,
    about: `The new total is ${money(total, currency)}. ${moves ? balance : 'No money moves.'}`,
    fields: async () => (isDue ? [await accountField({ name: 'account_id', label: 'Account', optional: true,
      hint: 'Without an account, the checkout page for a card opens.' })] : []),
    async run({ account_id }, key) {
      const back = isDue && !account_id ? location.origin + page.reservation(stay.reservation_id) : undefined;
      const answer = await send('POST', `${path(stay)}/change`,
        { ...wanted, change_id: key, expected_total: total, account_id, return_url: back });
      if (!answer.checkout_url) return outcome(answer.status, 'change', 'The reservation is changed.', 'CHANGED');
      location.assign(answer.checkout_url);
      return {};
    },
  };
}

/** @type {import('../../core/forms.js').Field[]} */
const FRONT_DESK = [
  { name: 'by', label: 'Changed by',
    options: [['guest', 'the guest'], ['hotel', 'the hotel: no fees or restrictions']] },
  { name: 'rate', label: 'Own rate of a night', optional: true, hint: 'For a change by the hotel' },
  { name: 'free_upgrade', label: 'Free upgrade', type: 'checkbox', hint: 'For a change by the hotel' },
];

/** @param {Json} stay */
const changeStay = (stay) => action({
  label: 'Change stay', grant: `hotel:write:${stay.hotel_id}`,
  about: 'The next step shows the price, before anything changes.',
  async fields() {
    const { room_types: types } = await get(url`/v1/hotels/${stay.hotel_id}/room-types`);
    const others = types.filter((/** @type {Json} */ type) => type.room_type !== stay.room_type);
    return [
      { name: 'room_type', label: 'Room type', value: stay.room_type,
        options: [stay, ...others].map((/** @type {Json} */ type) => type.room_type) },
      ...stay.status === 'CHECKED_IN' ? []
        : [{ name: 'check_in', label: 'Check-in', type: 'date', value: stay.check_in }],
      { name: 'check_out', label: 'Check-out', type: 'date', value: stay.check_out },
      { name: 'rooms', label: 'Rooms', type: 'number', value: stay.rooms },
      ...may(`hotel:operate:${stay.hotel_id}`) ? FRONT_DESK : []];
  },
  async run(values) {
    const wanted = Object.fromEntries(
      Object.entries(values).filter(([name, value]) => value !== stay[name] && value !== false));
    if (Object.keys(wanted).every((name) => name === 'by')) return { message: 'The stay is as it was.', tone: '' };
    return { next: confirmChange(stay, wanted, await send('POST', `${path(stay)}/change/simulate`, wanted)) };
  },
});

/** After the arrival only the hotel can cancel. @param {Json} stay @param {boolean} hasBegun */
const cancel = (stay, hasBegun) => action({
  label: 'Cancel reservation', grant: `hotel:${hasBegun ? 'operate' : 'write'}:${stay.hotel_id}`, style: 'danger',
  about: 'Frees the rooms. This cannot be undone.',
  async fields() {
    const trial = async (/** @type {string} */ by) => {
      const refund = await send('POST', `${path(stay)}/cancel?dry_run=true`, { by }).then(
        (answer) => `: refunds ${money(answer.refund, stay.currency)}`, () => '');
      return /** @type {[string, string]} */ ([by, `the ${by}${refund}`]);
    };
    const options = await Promise.all((hasBegun ? ['hotel'] : ['guest', 'hotel']).map(trial));
    return [{ name: 'by', label: 'Cancelled by', options }, { name: 'reason', label: 'Reason', optional: true }];
  },
  async run(values) {
    const response = await exchange('POST', `${path(stay)}/cancel`, values);
    const answer = await bodyOf(response);
    const word = response.status === 202 ? 'PENDING' : answer.refund_status ?? 'SUCCEEDED';
    const refund = isZero(answer.refund) ? '' : ` The refund is ${money(answer.refund, stay.currency)}.`;
    return outcome(word, 'refund of the cancelled reservation', `The reservation is cancelled.${refund}`);
  },
});

/** @param {Json} stay @param {string} style */
export const retryRefund = (stay, style) => action({
  label: 'Retry refund', grant: `hotel:operate:${stay.reservation_id}`, style,
  fields: async () => [await accountField(
    { ...RECEIVER, name: 'account_id', label: 'To another account', optional: true })],
  async run(values) {
    const { refund } = await send('POST', `${path(stay)}/refund`, values);
    return { tone: '', message: isZero(refund) ? 'No refund was waiting.'
      : 'The refund is tried again. The timeline of the reservation shows the result.' };
  },
});

/** @param {Json} stay */
const eraseGuest = (stay) => action({
  label: 'Erase guest', grant: `hotel:operate:${stay.hotel_id}`, style: 'small danger',
  about: 'Erases the name, email address and user from this reservation and its payments, for good.',
  run: () => send('POST', `${path(stay)}/erase-guest`, {})
    .then(() => ({ message: 'The guest is erased from this reservation.' })),
});

/** @param {Json} stay */
function changes(stay) {
  switch (stay.status) {
    case 'DRAFT':
      return [cancel(stay, false), changeStay(stay), payByCard(stay), payFromWallet(stay)];
    case 'PENDING':
      return [cancel(stay, false), payByCard(stay), payFromWallet(stay),
        stay.payment_status === 'REQUIRES_ACTION' ? nothing : checkIn(stay, '')];
    case 'PAID':
      return [cancel(stay, false), changeStay(stay), desk(stay, 'No show', 'Frees the rooms and refunds nothing.',
        'The no-show is recorded.'), checkIn(stay, 'primary')];
    case 'CHECKED_IN':
      return [cancel(stay, true), changeStay(stay),
        desk(stay, 'Check out', 'Frees the rooms and refunds nothing.', 'The guest is checked out.', 'primary')];
    case 'NO_SHOW':
    case 'CHECKED_OUT':
      return [cancel(stay, true), changeStay(stay), checkIn(stay, '')];
    default:
      return [];
  }
}

/** @param {Json} stay */
function story(stay) {
  const { currency, transaction_id: transfer } = stay;
  // A reservation names only its last transfer, which is the refund if there is one.
  const last = transfer && id(transfer, page.transfer({ transaction_id: transfer }));
  const payment = stay.payment_id ? { title: 'Payment by card', detail: to('payment', stay.payment_id) }
    : last && { title: 'Payment from the wallet', detail: isZero(stay.refund) ? last : '' };
  const movements = stay.movements?.map((/** @type {Json} */ one) => ({
    title: html`${one.kind === 'payment' ? 'Payment' : 'Refund'} of ${money(one.amount, currency)}
      ${moneyBadge(one.status)}`,
    detail: to('account', one.account_id) ?? (one.kind === 'payment' ? to('payment', one.reference)
      : id(one.reference, url`/console/search?q=${one.reference}`)),
  }));
  const waits = ['DRAFT', 'PENDING'].includes(stay.status);
  const words = stay.status.toLowerCase().replace('_', ' ');
  return timeline([
    { title: 'Booked', detail: `${counted(stay.nights.length, 'night')} for ${money(stay.total, currency)}` },
    ...movements ?? [payment],
    waits ? { title: 'Waiting for the payment',
      detail: stay.held_until && html`The rooms are held until ${time(stay.held_until)}.` }
      : { title: words[0].toUpperCase() + words.slice(1) },
    !movements && !isZero(stay.refund) && {
      title: html`Refund of ${money(stay.refund, currency)} ${stay.refund_status && moneyBadge(stay.refund_status)}`,
      detail: last },
  ].filter(Boolean));
}

/** @param {Json} stay */
function debt({ status: word, balance, currency }) {
  const isOwed = balance?.startsWith('-');
  return isZero(balance) || ['DRAFT', 'EXPIRED'].includes(word) ? nothing
    : notice(`The guest ${isOwed ? 'is owed' : 'owes'} ${money(balance.replace('-', ''), currency)}.`, 'warn');
}

/** @type {import('../../core/router.js').View} */
export async function reservationPage({ name }) {
  const stay = await get(url`/v1/reservations/${name}`);
  const { currency, guest, pending_change: change } = stay;
  const hotel = await find(url`/v1/hotels/${stay.hotel_id}`);
  const isStuck = stay.refund_status ? isRefused(stay.refund_status) : stay.movements?.some(
    (/** @type {Json} */ one) => one.kind !== 'payment' && isRefused(one.status));
  return html`${heading(html`${guest.name} ${status(stay.status)}`, {
    parents: [{ text: 'Hotels', href: '/console/hotels' },
      { text: 'Reservations', href: '/console/hotels/reservations' }],
    about: id(name), actions: [changes(stay), isStuck ? retryRefund(stay, 'primary') : nothing,
      stay.overdue === 'payment' ? waive(stay) : nothing] })}
  ${isStuck ? notice('A refund has not reached the guest.', 'bad') : nothing}
  ${stay.overdue === 'commission' ? notice('The wallet refuses the commission. Check the hotel\'s account.', 'bad')
    : nothing}
  ${debt(stay)}
  ${change && notice(`A change to ${change.rooms} × ${change.room_type} from ${change.check_in} to ${change.check_out}
    waits for its payment.`, 'warn')}
  ${columns(card('Stay', facts({
    Hotel: hotel ? link(`${page.hotel(stay.hotel_id)}?date=${stay.check_in}`, hotel.name) : id(stay.hotel_id),
    Rooms: `${stay.rooms} × ${stay.room_type}`, 'Check-in': stay.check_in, 'Check-out': stay.check_out,
    Email: guest.email && link(url`/console/hotels/reservations?email=${guest.email}`, guest.email),
    Person: may('users:read') ? to('person', stay.user ?? guest.email) : stay.user,
    'Due since': stay.due_since && time(stay.due_since),
    Balance: stay.balance && money(stay.balance, currency), Mode: stay.mode,
    'Cancelled by': stay.cancelled_by, Reason: stay.reason,
    Charge: stay.charge_status && status(stay.charge_status),
  }), eraseGuest(stay)), card('Timeline', story(stay)))}
  ${await folioCard(stay)}
  ${source(path(stay), stay)}`;
}
