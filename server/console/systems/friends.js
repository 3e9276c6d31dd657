/** Users, their friendships and their locations. */
import { Problem, curl, find, get, getToEdit, send, url } from '../core/api.js';
import { action, filters, invalid } from '../core/forms.js';
import { SEARCH, hits, list } from '../core/list.js';
import { distance, map, pointFields, pointOf } from '../core/map.js';
import { query } from '../core/router.js';
import {
  badge, card, columns, counted, empty, facts, heading, html, id, link, nothing, notice, number, sectionHeading, source,
  table, time,
} from '../core/ui.js';
import { personButton, personHit } from './people.js';

/** @typedef {import('../core/api.js').Json} Json @typedef {import('../core/map.js').Point} Point */

const GRANT = 'friends:write';
const HOUR_MILLIS = 3_600_000;
const NEAREST_SHOWN = 10;

/** @type {[string, string][]} */
const PRECISIONS = [['exact', 'Exact location'], ['coarse', 'Coarse: a cell of 4.9 km'], ['off', 'Hidden']];

/** The lengths of a trail, in hours. @type {[string, string][]} */
const TRAILS = [['1', 'last hour'], ['24', 'last day'], ['720', 'last 30 days']];

const path = (/** @type {string} */ user) => url`/v1/users/${user}`;
const pair = (/** @type {string} */ user, /** @type {string} */ friend) => url`/v1/users/${user}/friends/${friend}`;
const address = (/** @type {string} */ user) => url`/console/friends/${user}`;

const create = () => action({
  label: 'Add user', grant: GRANT, style: 'primary',
  fields: [{ name: 'user_id', label: 'Id' }, { name: 'name', label: 'Name' }],
  async run({ user_id: user, name }) {
    if (await find(path(user))) throw invalid('user_id', 'A user has this id already.');
    await send('PUT', path(user), { name });
    return { message: 'The user is added.', href: address(user) };
  },
});

/** @param {string} user @param {Awaited<ReturnType<typeof getToEdit>> | undefined} profile @param {Point} [at] */
const changes = (user, profile, at) => [
  action({
    label: 'Report location', grant: GRANT, about: `Friends of ${user} see it as the current location.`,
    fields: [...pointFields(at), { name: 'accuracy_m', label: 'Accuracy in metres', type: 'number', optional: true }],
    run: (values) => send('POST', '/v1/locations', { locations: [{ user, ...values }] })
      .then(() => ({ message: 'The location is reported.' })),
  }),
  action({
    label: 'Edit', grant: GRANT, fields: [{ name: 'name', label: 'Name', value: profile?.document.name ?? '' }],
    run: ({ name }) => send('PUT', path(user), { name, metadata: profile?.document.metadata }, profile?.headers)
      .then(() => ({ message: 'The user is saved.' })),
  }),
  action({
    label: 'Erase locations', grant: GRANT, style: 'danger', about: `Erases the location history of ${user} for good.`,
    run: () => send('DELETE', `${path(user)}/locations`).then(() => ({ message: 'The locations are erased.' })),
  }),
  personButton(user),
];

/** @param {string} user */
const befriend = (user) => action({
  label: 'Add friend', grant: GRANT, style: 'primary', about: 'With an API key, both users then see each other.',
  fields: async () => [{ name: 'friend_id', label: 'Friend', suggestions: (await find('/v1/users'))?.users
    .map((/** @type {Json} */ one) => one.user_id).filter((/** @type {string} */ other) => other !== user) }],
  async run({ friend_id: friend }) {
    if (await find(pair(user, friend))) throw invalid('friend_id', 'They are friends already, invited or blocked.');
    const { state } = await send('PUT', pair(user, friend), {});
    return state === 'invited' ? { message: 'The friend is invited, and has not accepted yet.', tone: 'warn' }
      : { message: 'The friend is added.' };
  },
});

/** One direction of a friendship: what its user shows to the friend. @param {Json} side */
function sharing({ user_id: user, friend_id: friend, precision, expires_at: end }) {
  const local = end ? new Date(end).toLocaleString('sv').slice(0, 16).replace(' ', 'T') : '';
  const change = action({
    label: 'Change', grant: GRANT, style: 'small', about: `What ${friend} sees of ${user}.`,
    fields: [{ name: 'precision', label: 'Precision', options: PRECISIONS, value: precision },
      { name: 'expires_at', label: 'Until', type: 'datetime-local', optional: true, value: local }],
    // Only changes are sent: the field rounds the expiry to minutes.
    run: (values) => send('POST', `${pair(user, friend)}/share`, {
      ...(values.precision !== precision && { precision: values.precision }),
      ...(values.expires_at !== (end ? new Date(local).toISOString() : undefined)
        && { expires_at: values.expires_at ?? null }),
    }).then(() => ({ message: 'The sharing is changed.' })),
  });
  const tone = { exact: /** @type {const} */ ('good'), coarse: /** @type {const} */ ('warn') }[String(precision)];
  return html`<div class="sharing">${badge(precision === 'off' ? 'hidden' : precision, tone ?? '')}
    ${end && html`<span class="quiet">until ${time(end)}</span>`}${change}</div>`;
}

/** @param {string} user */
const friendships = (user) => list({
  title: 'Who sees whom', path: `${path(user)}/friends`, member: 'friendships', actions: befriend(user),
  none: empty('No friends yet. Add one to share locations.'),
  extend: async (row) => ({ back: await find(pair(row.friend_id, user)) }),
  columns: [
    { label: 'Friend', cell: (row) => link(address(row.friend_id), row.friend_id) },
    { label: 'The friend sees',
      cell: (row) => (row.invited_by ? badge(`invited by ${row.invited_by}`, 'warn') : sharing(row)) },
    { label: 'This user sees', cell: (row) => row.back && !row.invited_by && sharing(row.back) },
    { label: '', cell: (row) => html`<div class="row">${action({
      label: 'Remove', grant: GRANT, style: 'small danger',
      about: `${user} and ${row.friend_id} stop seeing each other.`,
      run: () => send('DELETE', pair(user, row.friend_id)).then(() => ({ message: 'The friend is removed.' })),
    })}</div>` },
  ],
});

/** The chosen part of the history, or else the shortest that has a point. @param {string} user */
async function trailOf(user) {
  for (const hours of query('hours') ? [query('hours')] : TRAILS.map(([length]) => length)) {
    const from = new Date(Date.now() - (Number(hours) || 1) * HOUR_MILLIS).toISOString();
    const page = await find(`${path(user)}/locations`, { from });
    if (page?.features.length > 0) {
      /** @type {Point[]} */
      const points = page.features.map((/** @type {Json} */ { geometry }) => geometry.coordinates.toReversed());
      // The history comes oldest first, so a page that is cut lacks the last place.
      return { points, last: page.next_from ? undefined : page.features.at(-1).properties, cutAt: page.next_from };
    }
  }
  return { points: [] };
}

/** @param {string} user @returns {Promise<{friends: Json[], trouble?: string}>} */
const nearbyOf = (user) => get(`${path(user)}/friends/nearby`, { miles: query('miles') }).catch((error) => {
  if (!(error instanceof Problem) || error.status === 0 || error.status >= 429) throw error;
  const isUnknown = error.code === 'location-unknown';
  return { friends: [], trouble: isUnknown ? 'The user has no current location. Report one.' : error.message };
});

/** @type {import('../core/router.js').View} */
async function detail({ user }) {
  const [profile, { points, last, cutAt }, nearby, sides] = await Promise.all([
    // Friendships and locations need no profile.
    getToEdit(path(user)).catch((error) => (error.code === 'user-not-found' ? undefined : Promise.reject(error))),
    trailOf(user), nearbyOf(user), friendships(user)]);
  const at = last && points.at(-1);
  const name = profile?.document.name || user;
  const marks = [...(at ? [{ at, text: name, isMain: true }] : []),
    ...nearby.friends.map((friend) => ({ at: pointOf(friend), text: friend.user, href: address(friend.user) }))];
  return html`${heading(name, {
    parents: [{ text: 'Friends', href: '/console/friends' }], actions: changes(user, profile, at) })}
  ${columns(html`<div class="stack">${card('User', html`${facts({
    Id: id(user), Profile: profile ? '' : 'none', 'Last place': at?.join(', ') ?? 'not known',
    Accuracy: last?.accuracy_m ? distance(last.accuracy_m) : '', Reported: last && time(last.time),
    Trail: points.length > 1 ? `${number(points.length)} locations` : '',
  })}${Object.keys(profile?.document.metadata ?? {}).length > 0 ? facts(profile?.document.metadata) : nothing}`)}
  ${card('Friends nearby', html`${table('Friends nearby', [
    { label: 'Friend', cell: (row) => link(address(row.user), row.user) },
    { label: 'Reported', cell: (row) => time(row.updated_at) },
    { label: 'Distance', number: true, cell: (row) => distance(row.distance_m) },
  ], nearby.friends.toSorted((one, other) => one.distance_m - other.distance_m).slice(0, NEAREST_SHOWN),
  empty(nearby.trouble ?? 'No friend is within the radius.'))}`,
  nearby.friends.length > NEAREST_SHOWN ? `The nearest ${NEAREST_SHOWN} of ${number(nearby.friends.length)}` : '')}
  </div>`, card('', html`${filters([
    { name: 'hours', label: 'Trail', options: [['', 'latest'], ...TRAILS] },
    { name: 'miles', label: 'Radius in miles', type: 'number', value: 5 }], 'Show')}
    ${cutAt && notice(html`The trail is too long, and is shown until ${time(cutAt)}.`, 'warn')}
    ${map(`Map with the trail of ${name} and ${counted(nearby.friends.length, 'friend')}`,
    { subject: `${location.search} ${marks.length}`, marks, trail: points })}`))}
  ${sides}${profile && source(path(user), profile.document)}`;
}

const listing = async () => html`${sectionHeading(friends, create())}${await list({
  path: '/v1/users', member: 'users', filters: [SEARCH, { name: 'prefix', label: 'Id begins with' }],
  none: empty('No user has a profile yet. Add one, then a friend and a location.'),
  columns: [
    { label: 'User', cell: (row) => link(address(row.user_id), row.user_id) },
    { label: 'Name', cell: (row) => row.name },
    { label: 'Metadata',
      cell: (row) => Object.entries(row.metadata ?? {}).map((one) => one.join(': ')).join(', ') || null },
  ],
})}`;

/** @type {import('../core/router.js').Section} */
export const friends = {
  name: 'friends', title: 'Friends', system: 'friends', manual: 'friends',
  icon: 'M9 4a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM2.5 20a6.5 6 0 0 1 13 0'
    + 'M16 4.5a3.5 3.5 0 0 1 0 6M18 14.5a6 6 0 0 1 3.5 5.5',
  purpose: 'Live locations between friends, shared as exactly and as long as each user allows.',
  // Locations are no events, so nothing else tells the page that a friend has moved.
  pages: [{ path: '', view: listing }, { path: ':user', view: detail, seconds: 2 }],
  command: () => curl('PUT', '/v1/users/ann', { name: 'Ann' }),
  count: async () => ({ count: (await get('/v1/user-count')).count, unit: ['user', 'users'] }),
  async search(text) {
    const hit = (/** @type {Json} */ one) => personHit('User', one.user_id, one.name, address(one.user_id));
    const href = url`/console/friends?search=${text}`;
    return (await Promise.all([
      find(path(text)).then((found) => found?.user_id && hit(found)),
      hits({ path: '/v1/users', member: 'users', parameters: { search: text }, href, hit }),
      find(`${path(text)}/friends`, { limit: 1 })
        .then((found) => found?.friendships.length > 0 && hit({ user_id: text })),
    ])).flat();
  },
};
