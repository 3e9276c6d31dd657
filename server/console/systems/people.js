/** One page for a person: a user, a player or a guest. */
import { find, getToEdit, save, send, url } from '../core/api.js';
import { action, filters } from '../core/forms.js';
import { all } from '../core/list.js';
import { go, query } from '../core/router.js';
import { may, session } from '../core/session.js';
import {
  card, empty, facts, heading, html, id, link, nothing, notice, sectionHeading, source, table, time,
} from '../core/ui.js';
import { STATUS, amountColumn, metadataOf, page, to } from './money/common.js';
import { RESERVATIONS, cardOf } from './people/cards.js';
import { firstPages, wholeExport } from './people/export.js';

/**
 * @typedef {import('../core/api.js').Json} Json
 * @typedef {{email: string, stays: Json[], hasMore: boolean}} Guest The reservations with one of a person's
 *   addresses that are not in the export.
 */

const SHOWN = 10;
const EMAILS_MAX = 5;
const ERASING_SYSTEMS = ['hotel', 'leaderboards', 'friends', 'places'];

const path = (/** @type {string} */ user) => url`/v1/users/${user}`;
const isEmail = (/** @type {string | undefined} */ text) => /^[^@\s]+@[^@\s]+$/.test(text ?? '');
const isServed = (/** @type {string} */ system) => session.info.systems.includes(system);
const readsHotels = () => may('hotel:read:');
const hasNoUser = (/** @type {Json} */ stay) => !stay.user;

/**
 * A person among the results of a search.
 * @param {string} kind @param {string} user @param {string} name
 * @param {string} otherwise the address for a key that cannot read the person's page
 */
export const personHit = (kind, user, name, otherwise) => ({
  text: [`${kind} ${user}`, name].filter(Boolean).join(', '),
  href: may('users:read') ? page.person(user) : otherwise,
});

/** A link to the page of a person, for a key that can read it. @param {string} user */
export const personButton = (user) => (
  may('users:read') ? html`<a class="button" href=${page.person(user)}>All data and erasure</a>` : nothing);

/** The reservations with an email address and no user, which the node's export and erasure leave out.
 * @param {string} email */
const guestStays = async (email) => (await all('/v1/reservations', 'reservations', { email })).filter(hasNoUser);

/** @param {string} user @param {(string | undefined)[]} texts @returns {Promise<Guest[]>} */
async function guestsOf(user, texts) {
  const emails = [...new Set(texts.filter(isEmail).map((text) => String(text).toLowerCase()))].slice(0, EMAILS_MAX);
  return (await Promise.all(emails.map(async (email) => {
    const found = await find('/v1/reservations', { email, consistency: 'strong' });
    const hasMore = found ? Boolean(found.next_cursor) : isServed('hotel') && !readsHotels();
    return { email, stays: found?.reservations.filter((/** @type {Json} */ one) => one.user !== user) ?? [], hasMore };
  }))).filter(({ stays, hasMore }) => stays.length > 0 || hasMore);
}

/** The addresses that may have reservations without a user. @param {Guest[]} guests */
const emailsOf = (guests) => guests.filter((one) => one.hasMore || one.stays.some(hasNoUser)).map((one) => one.email);

/**
 * Anybody can book with any address, so the operator decides which addresses are the person's.
 * @param {string} user @param {string[]} emails @returns {import('../core/forms.js').Field[]}
 */
const emailFields = (user, emails) => emails.map((email, i) => ({
  name: `email-${i}`, label: `Include the reservations of ${email} without a user`, type: 'checkbox',
  value: email === user.toLowerCase() }));

/** @param {string[]} emails @param {Record<string, Json>} values */
const included = (emails, values) => emails.filter((_, i) => values[`email-${i}`]);

/** @param {string} user */
const signOut = (user) => action({
  label: 'Sign out everywhere', grant: 'users:write',
  about: `Ends the tokens, JWTs and connections of ${user}, who can sign in again.`,
  run: () => send('POST', `${path(user)}/sign-out`, {}).then(() => ({ message: `${user} is signed out.` })),
});

/** @param {string} user @param {string[]} emails */
const exportAction = (user, emails) => action({
  label: 'Export', grant: 'users:read', fields: emailFields(user, emails),
  about: `Downloads the data of ${user} as JSON, with the whole statement and location history.`,
  async run(values) {
    const parts = await wholeExport(user);
    for (const email of included(emails, values)) {
      parts.push({ source: `GET /v1/reservations?email=${email}`, data: { reservations: await guestStays(email) } });
    }
    save(new Blob([JSON.stringify(parts, null, 2)], { type: 'application/json' }), `${user}.json`);
    return {};
  },
});

/** The other profiles with this text, such as an address. @param {string} text @returns {Promise<Json[]>} */
async function namesakesOf(text) {
  const found = [];
  for (let cursor = ''; cursor !== null && found.length < SHOWN;) {
    const page = await find('/v1/users', { search: text, cursor, limit: SHOWN });
    found.push(...page?.users.filter((/** @type {Json} */ one) => one.user_id !== text) ?? []);
    cursor = page?.next_cursor ?? null;
  }
  return found.slice(0, SHOWN);
}

/** @param {Json[]} namesakes */
const namesakesCard = (namesakes) => card('Users whose profile has this text', table('Users', [
  { label: 'User', cell: (row) => to('person', row.user_id) }, { label: 'Name', cell: (row) => row.name }], namesakes));

/**
 * @param {string} user @param {Guest[]} guests
 * @param {{isInBooks: boolean, isFound: boolean, namesakes: Json[]}} known
 */
const erase = (user, guests, { isInBooks, isFound, namesakes }) => action({
  label: 'Erase', grant: 'users:operate', style: 'danger', fields: emailFields(user, emailsOf(guests)),
  about: `Signs ${user} out, and erases for good the profile, friendships, locations, scores, the guest in `
    + 'reservations, and the businesses that this user has added. Other businesses lose their owner. '
    + 'Accounts, payments, old events and backups stay.',
  async run(values) {
    const emails = emailsOf(guests);
    const chosen = included(emails, values);
    // These go first: after the erasure, the page no longer knows the addresses.
    for (const stay of (await Promise.all(chosen.map(guestStays))).flat()) {
      await send('POST', url`/v1/reservations/${stay.reservation_id}/erase-guest`, {});
    }
    const { changed_leaderboards: changed, skipped_leaderboards: skipped } = (
      await send('POST', `${path(user)}/erase`, {}));
    const others = namesakes.map((one) => one.user_id).join(', ');
    if (!isFound && changed.length === 0) {
      return { tone: 'warn',
        message: `Nothing was found under the id ${user}; only revocations, if it had any, are erased.${
        others && ` These users have it in their profile: ${others}.`}` };
    }
    const left = [
      ...others ? [`the users who have it in their profile (${others})`] : [],
      ...skipped.length > 0 ? [`the leaderboards whose members are no users (${skipped.join(', ')})`] : [],
      ...emails.filter((email) => !chosen.includes(email))
        .map((email) => `any reservations of ${email} without a user`),
      ...guests.filter(({ stays }) => !stays.every(hasNoUser))
        .map(({ email }) => `the reservations that other users have made for ${email}`),
      ...ERASING_SYSTEMS.every(isServed) ? [] : ['any data in systems that are switched off']];
    const books = isInBooks ? ' Accounts and payments stay in the books.' : '';
    return left.length > 0 ? { message: `${user} is erased, except for ${left.join(' and ')}.${books}`, tone: 'warn' }
      : { message: `${user} is erased.${books}` };
  },
});

/** @param {Guest} guest */
const guestCard = ({ email, stays, hasMore }) => card('Other reservations with the same email',
  table(`Reservations of ${email}`, [...RESERVATIONS, { label: 'User', cell: (row) => to('person', row.user) }], stays,
    empty(readsHotels() ? 'None among the newest.' : `This key cannot look for those of ${email}.`)),
  hasMore && readsHotels() ? link(url`/console/hotels/reservations?email=${email}`, 'Older reservations') : nothing);

/** @param {string} buyer */
async function paymentCard(buyer) {
  const found = await find('/v1/payments', { buyer, limit: SHOWN });
  return (found?.payments.length > 0 || found?.next_cursor) && card('Payments with this buyer', table('Payments', [
    { label: 'Payment', cell: (row) => to('payment', row.payment_id) }, amountColumn('Amount'), STATUS,
    { label: 'Created', cell: (row) => time(row.created_at) },
  ], found.payments, empty('None among the newest.')),
  found.next_cursor && link(url`/console/payments?buyer=${buyer}`, 'Older payments'));
}

/** @type {import('../core/router.js').View} */
async function detail({ user }) {
  const [parts, payments] = await Promise.all([firstPages(user, query('part')), paymentCard(user)]);
  const having = (/** @type {string} */ member) => parts.find(({ data }) => member in data)?.data;
  const [profile, access, account] = ['user_id', 'signed_out_at', 'account_id'].map(having);
  /** @type {Json[][]} */
  const [stays, scores] = ['reservations', 'scores'].map((member) => having(member)?.[member] ?? []);
  const guests = await guestsOf(user,
    [user, profile?.metadata?.email, account?.metadata?.email, ...stays.map((stay) => stay.guest.email)]);
  const names = [profile?.name, ...scores.map(({ entry }) => entry.name), stays[0]?.guest.name];
  const cards = [...parts.map(cardOf), ...guests.map(guestCard), payments].filter(Boolean);
  const isFound = Boolean(profile) || cards.length > 0;
  const namesakes = !profile && (!isFound || isEmail(user)) ? await namesakesOf(user) : [];
  return html`${heading(names.find(Boolean) ?? user, {
    parents: [{ text: 'People', href: '/console/people' }],
    actions: [signOut(user), exportAction(user, emailsOf(guests)),
      erase(user, guests, { isInBooks: Boolean(account || payments), isFound, namesakes })] })}
  ${isFound ? nothing : notice(`Nothing was found under the id ${user}.`, 'warn')}
  ${namesakes.length > 0 ? namesakesCard(namesakes) : nothing}
  ${card('Person', facts({
    Id: id(user), Profile: profile ? profile.name : 'none', ...metadataOf(profile?.metadata),
    'Last sign-out': access?.signed_out_at && time(access.signed_out_at), 'Requests a second': access?.rate || '',
  }), isServed('friends') && may('friends:read') ? link(url`/console/friends/${user}`, 'Map and sharing') : nothing)}
  ${cards.length > 0 ? cards : card('', empty('No account, reservation, score, friend, location or business.'))}
  ${source(`${path(user)}/export`, parts)}`;
}

const SETTINGS = '/v1/user-settings';

/** A choice of yes, no, or nothing said. @param {string} name @param {string} label @param {boolean | null} [value] */
export const mark = (name, label, value) => /** @type {import('../core/forms.js').Field} */ ({
  name, label, optional: true, options: [['', 'Not set'], ['true', 'Yes'], ['false', 'No']],
  value: String(value ?? '') });

/** The member of a request for the value of a {@link mark}. @param {string} [value] */
export const marked = (value) => (value ? value === 'true' : null);

function rulesForUsers() {
  /** @type {Record<string, string>} */
  let headers = {};
  return action({
    label: 'Rules for users', grant: 'users:operate', about: 'These rules hold for the tokens and JWTs of all users.',
    async fields() {
      const read = await getToEdit(SETTINGS);
      const now = read.document;
      ({ headers } = read);
      return [{ name: 'self_erasure', label: 'Users may erase themselves', type: 'checkbox', value: now.self_erasure },
        { name: 'protected_metadata', label: 'Metadata that only keys write', optional: true,
          value: now.protected_metadata.join(', ') },
        mark('redis_members_are_users', 'The members of Redis keys are users', now.redis_members_are_users),
        { name: 'redis_readable_by_tokens', label: 'Tokens may read Redis keys', type: 'checkbox',
          value: now.redis_readable_by_tokens }];
    },
    run: (values) => send('PUT', SETTINGS, { ...values, redis_members_are_users: marked(values.redis_members_are_users),
      protected_metadata: (values.protected_metadata ?? '').split(',').map((/** @type {string} */ one) => one.trim())
        .filter(Boolean) }, headers).then(() => ({ message: 'The rules are saved.' })),
  });
}

function lookUp() {
  if (query('id')) go(page.person(query('id')), true);
  return html`${sectionHeading(people, rulesForUsers())}${card('', html`
    ${filters([{ name: 'id', label: 'Id of a user or player, or a guest\'s email' }], 'Show')}
    <p class="quiet">To find a person by name, use the search at the top.</p>`)}`;
}

/** @type {import('../core/router.js').Section} */
export const people = {
  name: 'people', title: 'People', system: 'users', manual: 'console#a-person',
  icon: 'M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM4.5 21a7.5 6 0 0 1 15 0',
  purpose: 'The data of one person in all systems, with sign-out, export and erasure.',
  pages: [{ path: '', view: lookUp }, { path: ':user', view: detail, seconds: 0 }],
};
