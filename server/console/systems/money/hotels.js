/** The section of hotels. */
import { curl, find, get, send, url, withQuery } from '../../core/api.js';
import { action, invalid } from '../../core/forms.js';
import { SEARCH, count, hits, list } from '../../core/list.js';
import { go, query } from '../../core/router.js';
import { readPrefix } from '../../core/session.js';
import { card, counted, empty, html, id, link, nothing, sectionHeading, table } from '../../core/ui.js';
import { currencyField, page } from './common.js';
import { hotelFields, hotelPage } from './hotel.js';
import { GUEST, HOTEL, STAY, STAY_STATUS, reservationPage } from './reservations.js';

/** @typedef {import('../../core/api.js').Json} Json */

const ALL = [GUEST, HOTEL, ...STAY];

const create = () => action({
  label: 'Add hotel', grant: 'hotel:operate', style: 'primary',
  fields: async () => [{ name: 'hotel_id', label: 'Id', value: readPrefix('hotel') }, ...hotelFields(),
    await currencyField()],
  async run({ hotel_id: name, ...values }) {
    if (await find(url`/v1/hotels/${name}`)) throw invalid('hotel_id', 'A hotel has this id already.');
    await send('PUT', url`/v1/hotels/${name}`, values);
    return { message: 'The hotel is added.', href: page.hotel(name) };
  },
});

async function listing() {
  // Earlier versions sent a guest from the checkout page to this address.
  if (location.pathname === '/console/hotel') {
    go(query('reservation') ? page.reservation(query('reservation')) : '/console/hotels', true);
  }
  return html`${sectionHeading(hotels, create())}${await list({
    path: '/v1/hotels', member: 'hotels',
    filters: [SEARCH, { name: 'prefix', label: 'Id begins with', value: readPrefix('hotel') }],
    none: empty('No hotels yet. Add one, then its room types.'),
    extend: async (row) => (await find('/v1/arrivals', { prefix: row.hotel_id, limit: 1 }))?.hotels[0],
    columns: [
      { label: 'Hotel', cell: (row) => link(page.hotel(row.hotel_id), row.name) },
      { label: 'Id', cell: (row) => id(row.hotel_id) },
      { label: 'Arrivals today', number: true, cell: (row) => row.arrivals },
      { label: 'Currency', cell: (row) => row.currency },
      { label: 'Time zone', cell: (row) => row.time_zone },
      { label: 'Overbooking', number: true, cell: (row) => `${row.overbooking_percent} %` },
    ],
  })}`;
}

async function reservationList() {
  const [stuck, all] = await Promise.all([find('/v1/reservations/stuck'), list({
    path: '/v1/reservations', member: 'reservations', columns: ALL,
    filters: [SEARCH, { name: 'email', label: 'Guest\'s email' }, { name: 'account_id', label: 'Paid by the account' },
      STAY_STATUS],
    none: empty('No reservations yet. Choose a hotel to book a room.'),
  })]);
  return html`${sectionHeading(hotels, create())}${stuck?.reservations.length > 0
    ? card('Refunds and payments that are overdue', table('Stuck money', ALL, stuck.reservations))
    : nothing}${all}`;
}

async function attention() {
  const stuck = (await get('/v1/reservations/stuck')).reservations;
  return stuck.length === 0 ? []
    : [{ text: `${counted(stuck.length, 'reservation')} with stuck money`, href: '/console/hotels/reservations' }];
}

/** @param {string} text */
async function search(text) {
  const hotel = (/** @type {Json} */ one) => ({ text: `Hotel ${one.name}`, href: page.hotel(one.hotel_id) });
  const stay = (/** @type {Json} */ one) => ({ href: page.reservation(one.reservation_id),
    text: `Reservation of ${one.guest.name} at ${one.hotel_id}, from ${one.check_in}` });
  // A whole address has an index, which also reaches the oldest stays.
  const guest = { [/.@.+\../.test(text) ? 'email' : 'search']: text };
  return (await Promise.all([
    find(url`/v1/hotels/${text}`).then((found) => found && hotel(found)),
    find(url`/v1/reservations/${text}`).then((found) => found?.guest && stay(found)),
    hits({ path: '/v1/hotels', member: 'hotels', parameters: { prefix: readPrefix('hotel'), search: text }, hit: hotel,
      href: url`/console/hotels?search=${text}` }),
    hits({ path: '/v1/reservations', member: 'reservations', parameters: guest, hit: stay,
      href: withQuery('/console/hotels/reservations', guest) }),
  ])).flat();
}

/** @type {import('../../core/router.js').Section} */
export const hotels = {
  name: 'hotels', alias: 'hotel', title: 'Hotels', system: 'hotel', manual: 'hotel',
  icon: 'M3 5v14M3 16h18v3M21 16v-4a3 3 0 0 0-3-3h-7v7M7 12h.5',
  purpose: 'Rooms by the night, paid from the wallet or by card.',
  pages: [
    { path: '', tab: 'Hotels', view: listing },
    { path: 'reservations', tab: 'Reservations', view: reservationList },
    { path: 'hotels/:name', view: hotelPage },
    { path: 'reservations/:name', view: reservationPage },
  ],
  command: () => curl('PUT', '/v1/hotels/h1', { name: 'Harbour', currency: 'USD' }),
  count: () => count('/v1/hotels', ['hotel', 'hotels'], readPrefix('hotel')),
  attention,
  search,
};
