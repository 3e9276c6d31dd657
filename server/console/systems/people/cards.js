/** A card for each part of a person's export. */
import { send, url } from '../../core/api.js';
import { action } from '../../core/forms.js';
import { here } from '../../core/router.js';
import {
  badge, card, counted, empty, facts, html, id, link, money, number, table, time,
} from '../../core/ui.js';
import { metadataOf, status, to, unlessZero } from '../money/common.js';
import { GUEST, HOTEL, STAY } from '../money/reservations.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {import('../../core/ui.js').Column} Column
 * @typedef {import('./export.js').Part} Part
 */

/** @type {Column[]} */
export const RESERVATIONS = [
  { ...GUEST, cell: (row) => html`${GUEST.cell(row)}<p class="quiet email">${row.guest.email}</p>` }, HOTEL, ...STAY];

/** @type {Column[]} */
const SCORES = [
  { label: 'Leaderboard',
    cell: (row) => link(url`/console/leaderboards/${row.id}/players/${row.entry.user}?season=${row.season}`, row.id) },
  { label: 'Name', cell: (row) => row.entry.name },
  { label: 'Season', number: true, cell: (row) => row.season },
  { label: 'Score', number: true, cell: (row) => number(String(row.entry.score)) },
];

/** @type {Column} */
const OTHER = { label: 'Person',
  cell: (row) => html`${to('person', row.friend_id)} <span class="quiet">${row.name}</span>` };

/** @type {Column[]} */
const FRIENDS = [OTHER, { label: 'State',
  cell: (row) => (row.invited_by ? html`invited by ${id(row.invited_by)}` : badge(row.state, 'good')) }];

/** @type {Column[]} */
const BLOCKS = [OTHER, { label: '', cell: (row) => html`<div class="row">${action({
  label: 'Unblock', grant: 'friends:write', style: 'small', about: `Lifts the block that ${row.user_id} has set.`,
  run: () => send('POST', url`/v1/users/${row.user_id}/friends/${row.friend_id}/unblock`, {})
    .then(() => ({ message: `${row.user_id} no longer blocks ${row.friend_id}.` })),
})}</div>` }];

/** @type {Column[]} */
const BUSINESSES = [
  { label: 'Business', cell: (row) => id(row.business_id, url`/console/places/${row.business_id}`) }];

/** @param {string} title @param {Column[]} columns @param {Json[]} rows @param {string} [next] */
const listCard = (title, columns, rows, next) => (rows.length > 0 || next) && card(title,
  table(title, columns, rows, empty('None on this page.')),
  next && html`<a class="button" href=${here({ part: next })}>Next page</a>`);

/** @param {Json} account */
const accountCard = (account) => card('Wallet', facts({
  'Account and statement': to('account', account.account_id), State: status(account.state),
  Balance: money(account.posted, account.currency), Held: unlessZero(account.held, account.currency),
  ...metadataOf(account.metadata),
}));

/** The history comes oldest first. @param {Json[]} features @param {string} [next] */
const locationCard = (features, next) => (features.length > 0 || next) && card('Location history', facts({
  Stored: `${next ? 'at least ' : ''}${counted(features.length, 'location')}`,
  Oldest: time(features[0]?.properties.time), Newest: next ? '' : time(features.at(-1).properties.time),
}));

/** The card of a part, unless it is empty or has its place elsewhere. @param {Part} part */
export function cardOf({ source, data, next }) {
  if (data.account_id) return accountCard(data);
  if (data.reservations) return listCard('Reservations', RESERVATIONS, data.reservations, next);
  if (data.scores) return listCard('Scores', SCORES, data.scores, next);
  if (data.businesses) return listCard('Businesses', BUSINESSES, data.businesses, next);
  if (data.features) return locationCard(data.features, next);
  if (!data.friendships) return undefined;
  return source.endsWith('?state=blocked') ? listCard('Blocks', BLOCKS, data.friendships, next)
    : listCard('Friends and invitations', FRIENDS, data.friendships, next);
}
