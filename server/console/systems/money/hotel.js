/** One hotel: its calendar, its arrivals and its room types. */
import { find, get, getToEdit, send, url } from '../../core/api.js';
import { action, filters, invalid } from '../../core/forms.js';
import { list } from '../../core/list.js';
import { here, query } from '../../core/router.js';
import { badge, card, counted, empty, facts, heading, html, id, money, nothing, source, table } from '../../core/ui.js';
import { STATUS, page, to } from './common.js';
import { GUEST, STAY, STAY_STATUS, checkIn } from './reservations.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/forms.js').Field} Field
 */

const NIGHTS = 14;
const TYPES = 25;
const DAY_MILLIS = 86_400_000;
const WEEKDAY = new Intl.DateTimeFormat('en', { weekday: 'short', timeZone: 'UTC' });
const MONTH_DAY = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric', timeZone: 'UTC' });

const path = (/** @type {Json} */ hotel) => url`/v1/hotels/${hotel.hotel_id}`;
const operate = (/** @type {Json} */ hotel) => `hotel:operate:${hotel.hotel_id}`;

/** @param {string} date @param {number} days */
const plus = (date, days) => new Date(Date.parse(date) + days * DAY_MILLIS).toISOString().slice(0, 10);

/** A date of the address; undefined if it is none. @param {string} name */
const dateOf = (name) => new Date(`${query(name)}T00:00Z`).toJSON()?.slice(0, 10);

/** The date in the hotel's zone, or in UTC if the browser does not know that zone. @param {Json} hotel */
function today(hotel) {
  try {
    return new Date().toLocaleDateString('sv', { timeZone: hotel.time_zone });
  } catch {
    return new Date().toISOString().slice(0, 10);
  }
}

/** @param {Json} [hotel] @returns {Field[]} */
export const hotelFields = (hotel) => [
  { name: 'name', label: 'Name', value: hotel?.name },
  { name: 'time_zone', label: 'Time zone', suggestions: Intl.supportedValuesOf('timeZone'),
    value: hotel?.time_zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone },
  { name: 'overbooking_percent', label: 'Overbooking in percent', type: 'number',
    value: hotel?.overbooking_percent ?? 10 },
];

/** @param {Json} [type] @returns {Field[]} */
const typeFields = (type) => [
  { name: 'name', label: 'Name', value: type?.name },
  { name: 'rooms', label: 'Rooms', type: 'number', value: type?.rooms },
  { name: 'guests', label: 'Guests in a room', type: 'number', value: type?.guests ?? 2 },
  { name: 'rate', label: 'Rate of a night', value: type?.rate },
];

/** @param {Json} hotel */
const addType = (hotel) => action({
  label: 'Add room type', grant: operate(hotel), style: 'small',
  fields: [{ name: 'room_type', label: 'Id' }, ...typeFields()],
  async run({ room_type: name, ...values }) {
    const own = path(hotel) + url`/room-types/${name}`;
    if (await find(own)) throw invalid('room_type', 'A room type has this id already.');
    await send('PUT', own, values);
    return { message: 'The room type is added.' };
  },
});

/** @param {Json} type */
function typeChanges(type) {
  const own = path(type) + url`/room-types/${type.room_type}`;
  /** @type {Record<string, string>} */
  let headers;
  return html`<div class="row">${action({
    label: 'Edit', grant: operate(type), style: 'small',
    async fields() {
      const read = await getToEdit(own);
      headers = read.headers;
      return typeFields(read.document);
    },
    run: (values) => send('PUT', own, values, headers).then(() => ({ message: 'The room type is saved.' })),
  })}${action({
    label: 'Delete', grant: operate(type), style: 'small danger',
    about: `${type.name} can no longer be booked. Its reservations stay valid.`,
    run: () => send('DELETE', own).then(() => ({ message: 'The room type is deleted.' })),
  })}</div>`;
}

/** @param {Json[]} types @returns {Field} */
const typeChoice = (types) => (
  { name: 'room_type', label: 'Room type', options: types.map((type) => [type.room_type, type.name]) });

/** @param {Json} hotel @param {Json[]} types @param {string} date */
const book = (hotel, types, date) => action({
  label: 'Book', grant: `hotel:write:${hotel.hotel_id}`, style: 'primary',
  about: 'Holds the rooms for ten minutes. The next page shows the price and takes the payment.',
  fields: [{ name: 'name', label: 'Guest' }, { name: 'email', label: 'Email', type: 'email', optional: true },
    typeChoice(types), { name: 'check_in', label: 'Check-in', type: 'date', value: date },
    { name: 'check_out', label: 'Check-out', type: 'date', value: plus(date, 1) },
    { name: 'rooms', label: 'Rooms', type: 'number', value: 1 }],
  async run({ name, email, ...values }, key) {
    const draft = await send('POST', '/v1/reservations/draft',
      { ...values, hotel_id: hotel.hotel_id, guest: { name, email } }, { 'Idempotency-Key': key });
    return { href: page.reservation(draft.reservation_id) };
  },
});

/** @param {Json} hotel @param {Json[]} types @param {string} date */
const changeNights = (hotel, types, date) => action({
  label: 'Change nights', grant: operate(hotel), style: 'small', about: 'An empty field keeps its value.',
  fields: [typeChoice(types), { name: 'from', label: 'First night', type: 'date', value: date },
    { name: 'to', label: 'Last night', type: 'date', value: date }, { name: 'rate', label: 'Rate', optional: true },
    { name: 'rooms', label: 'Rooms', type: 'number', optional: true },
    { name: 'stop_sell', label: 'Sale', options: [['', 'as it is'], ['false', 'open'], ['true', 'stopped']] }],
  async run({ to: last, stop_sell: stop, ...values }) {
    const { nights } = await send('POST', `${path(hotel)}/inventory`,
      { changes: [{ ...values, to: plus(last, 1), stop_sell: stop && stop === 'true' }] });
    return { message: `${counted(nights, 'night')} changed.` };
  },
});

/** @param {Json} night @param {string} [rate] the rate after the hotel's pricing steps */
function nightCell(night, rate) {
  if (!night) return undefined;
  const free = night.rooms - night.taken;
  const [tone, text] = night.stop_sell ? ['', 'stopped']
    : [free > 0 ? 'good' : 'bad', free < 0 ? `${-free} over` : `${free} free`];
  return html`<span class="night ${tone === 'good' && night.taken > 0 ? 'taken' : tone}">
    <b>${text}</b> ${money(rate ?? night.rate)}</span>`;
}

/** @param {Json} hotel @param {Json[]} types @param {string} date the selected day */
async function calendar(hotel, types, date) {
  if (types.length === 0) return card('Calendar', empty('Add a room type to sell its nights.'));
  const start = dateOf('from') ?? date;
  const from = start <= date && date < plus(start, NIGHTS) ? start : date;
  const range = { from, to: plus(from, NIGHTS) };
  const days = Array.from({ length: NIGHTS }, (_, i) => plus(from, i));
  const [offer, ...stock] = await Promise.all([find(`${path(hotel)}/availability`, range),
    ...types.map((type) => get(path(hotel) + url`/room-types/${type.room_type}/inventory`, range))]);
  const on = (/** @type {Json} */ type, /** @type {string} */ day) => (
    type?.nights.find((/** @type {Json} */ night) => night.date === day));
  const offered = (/** @type {Json} */ type) => (
    offer?.room_types.find((/** @type {Json} */ one) => one.room_type === type.room_type));
  const address = (/** @type {string} */ day, first = from) => (
    here({ date: day, from: first, reservations_cursor: '' }));
  const turn = (/** @type {number} */ nights, /** @type {string} */ text) => html`
    <a class="button" href=${address(plus(from, nights), '')}>${text}</a>`;
  return card('Calendar', html`
    <div class="row spread filters">${filters([{ name: 'date', label: 'Day', type: 'date', value: date }], 'Show')}
      <div class="row">${turn(-NIGHTS, 'Earlier')}${turn(NIGHTS, 'Later')}</div></div>
    <div class="scroll" tabindex="0" role="group" aria-label="Free rooms and rates"><table class="calendar">
      <thead><tr><th scope="col">Room type</th>${days.map((day) => html`<th scope="col">
        <a href=${address(day)} aria-current=${day === date ? 'date' : nothing}>
          ${WEEKDAY.format(new Date(day))} <br>${MONTH_DAY.format(new Date(day))}</a></th>`)}</tr></thead>
      <tbody>${types.map((type, i) => html`<tr><th scope="row">${type.name}</th>${days.map((day) => html`
        <td>${nightCell(on(stock[i], day), on(offered(type), day)?.rate)}</td>`)}</tr>`)}</tbody>
    </table></div>
    <p class="quiet">Rates are in ${hotel.currency}. Free rooms do not include the overbooking of
      ${hotel.overbooking_percent} %.</p>`, changeNights(hotel, types, date));
}

/** @param {Json} hotel @param {string} date */
async function arrivalList(hotel, date) {
  const { arrivals, over_capacity: tooMany } = await get(`${path(hotel)}/arrivals`, { date });
  const moved = new Set(tooMany.map((/** @type {Json} */ one) => one.reservation_id));
  return card(`Arrivals on ${date}`, table('Arrivals', [GUEST, STATUS,
    { label: 'Rooms', cell: (row) => html`${row.rooms} × ${row.room_type}
      ${moved.has(row.reservation_id) ? badge('no room: move to another hotel', 'bad') : nothing}` },
    { label: 'Total', number: true, cell: (row) => money(row.total, hotel.currency) },
    { label: '', cell: (row) => html`<div class="row">${row.status === 'PAID' && date <= today(hotel)
      ? checkIn({ ...row, hotel_id: hotel.hotel_id }, 'small') : nothing}</div>` },
  ], arrivals, empty('Nobody arrives on this day.')));
}

/** @param {Json} hotel @param {Record<string, string>} headers */
const changes = (hotel, headers) => [
  action({
    label: 'Delete hotel', grant: operate(hotel), style: 'danger',
    about: `${hotel.name} can no longer be booked. Its reservations stay valid.`,
    run: () => send('DELETE', path(hotel)).then(() => ({ message: 'The hotel is deleted.', href: '/console/hotels' })),
  }),
  action({
    label: 'Edit hotel', grant: operate(hotel), fields: hotelFields(hotel),
    run: (values) => send('PUT', path(hotel), { ...values, currency: hotel.currency }, headers)
      .then(() => ({ message: 'The hotel is saved.' })),
  }),
];

/** @type {import('../../core/router.js').View} */
export async function hotelPage({ name }) {
  const { document: hotel, headers } = await getToEdit(path({ hotel_id: name }));
  const date = dateOf('date') ?? today(hotel);
  // The calendar shows the same page of room types as their list.
  const { room_types: types } = await get(`${path(hotel)}/room-types`,
    { limit: TYPES, cursor: query('room_types_cursor') });
  const cards = await Promise.all([calendar(hotel, types, date), arrivalList(hotel, date), list({
    title: `Reservations for the night of ${date}`, path: `${path(hotel)}/reservations`, member: 'reservations',
    parameters: { date }, filters: [STAY_STATUS], columns: [GUEST, ...STAY],
    none: empty('Nobody has booked this night.'),
  }), list({
    title: 'Room types', path: `${path(hotel)}/room-types`, member: 'room_types', parameters: { limit: TYPES },
    actions: addType(hotel), none: empty('No room types yet.'),
    columns: [{ label: 'Name', cell: (row) => row.name }, { label: 'Id', cell: (row) => id(row.room_type) },
      { label: 'Rooms', number: true, cell: (row) => row.rooms },
      { label: 'Guests', number: true, cell: (row) => row.guests },
      { label: 'Rate', number: true, cell: (row) => money(row.rate, hotel.currency) },
      { label: '', cell: typeChanges }],
  })]);
  return html`${heading(hotel.name, { parents: [{ text: 'Hotels', href: '/console/hotels' }], about: id(name),
    actions: [changes(hotel, headers), types.length > 0 ? book(hotel, types, date) : nothing] })}
  ${cards}
  ${card('Details', facts({
    'Time zone': hotel.time_zone,
    'Refund on cancellation': hotel.cancellation.map((/** @type {Json} */ step) => (
      `${step.refund_percent} % with ${counted(step.days_before, 'day')} or more to the arrival`)).join('; '),
    'Wallet account': to('account', `hotel:${name}`),
  }))}
  ${source(path(hotel), hotel)}`;
}
