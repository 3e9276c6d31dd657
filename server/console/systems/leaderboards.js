/** Leaderboards, their seasons and their players. */
import { curl, find, get, getToEdit, send, url, withQuery } from '../core/api.js';
import { action, filters, invalid } from '../core/forms.js';
import { SEARCH, count, hits, list } from '../core/list.js';
import { query } from '../core/router.js';
import { may, readPrefix } from '../core/session.js';
import {
  badge, card, columns, empty, facts, figures, heading, html, id, link, nothing, number, sectionHeading, source, table,
  time,
} from '../core/ui.js';
import { mark, marked, personButton, personHit } from './people.js';

/** @typedef {import('../core/api.js').Json} Json @typedef {import('../core/forms.js').Field} Field */

const ALL = '/v1/leaderboards';
const SEASONS_SHOWN = 12;
const DECIMALS_MAX = 9;
/** A double holds every decimal number of 15 digits. */
const EXACT_UNITS = 1e15;
const PARENT = { text: 'Leaderboards', href: '/console/leaderboards' };

/** @type {Record<string, string>} */
const OPERATORS = { incr: 'Add up', decr: 'Subtract', best: 'Keep the best', set: 'Keep the latest' };
/** @type {Record<string, string>} */
const TIES = { first: 'First to score is ahead: 1 2 3 4', shared: 'Shared: 1 2 2 4', dense: 'Dense: 1 2 2 3' };
/** @type {Record<string, string>} */
const ORDERS = { desc: 'Highest score', asc: 'Lowest score' };

const path = (/** @type {string} */ name) => url`/v1/leaderboards/${name}`;
const address = (/** @type {string} */ name) => url`/console/leaderboards/${name}`;
const ranksAddress = (/** @type {string} */ name) => withQuery(address(name), { season: query('season') });
const operate = (/** @type {string} */ name) => `leaderboards:operate:${name}`;

/** @param {string} name @param {string} user @param {string | number} [season] */
const playerAddress = (name, user, season = query('season')) => (
  withQuery(url`/console/leaderboards/${name}/players/${user}`, { season }));

/** @param {Json} [board] @returns {Field[]} */
const rules = (board) => [
  { name: 'operator', label: 'Scores', options: Object.entries(OPERATORS), value: board?.operator },
  { name: 'tie', label: 'Equal scores', options: Object.entries(TIES), value: board?.tie },
  { name: 'reset', label: 'New season', optional: true, value: board?.reset ?? '',
    hint: 'A cron expression: 0 0 1 * * is the first of each month' },
  { name: 'time_zone', label: 'Time zone', optional: true, value: board?.time_zone ?? '',
    suggestions: Intl.supportedValuesOf('timeZone'), hint: 'Of the cron expression; by default UTC' },
  { name: 'grace_seconds', label: 'Grace in seconds', type: 'number', optional: true, value: board?.grace_seconds,
    hint: 'A season takes late scores for so long after its end' },
  mark('members_are_users', 'Members are users', board?.members_are_users),
  mark('readable_by_tokens', 'Tokens may read it', board?.readable_by_tokens),
];

/** @param {Record<string, Json>} values */
const withMarks = (values) => ({ ...values, members_are_users: marked(values.members_are_users),
  readable_by_tokens: marked(values.readable_by_tokens) });

const yesOrNo = (/** @type {boolean | undefined} */ flag) => ({ true: 'Yes', false: 'No' })[String(flag)];

const create = () => action({
  label: 'Add leaderboard', grant: 'leaderboards:operate', style: 'primary',
  fields: [{ name: 'id', label: 'Id' },
    { name: 'order', label: 'Winner', options: Object.entries(ORDERS) }, ...rules(),
    { name: 'decimals', label: 'Decimals', type: 'number', optional: true,
      hint: '2 allows a lap time of 61.25. You cannot change it later' }],
  async run(values) {
    if (await find(`${path(values.id)}/settings`)) throw invalid('id', 'A leaderboard has this id already.');
    await send('POST', ALL, withMarks(values));
    return { message: 'The leaderboard is added.', href: address(values.id) };
  },
});

/** @param {Json} board @param {string} [user] */
function report(board, user) {
  const [member, label] = ({ incr: ['delta', 'Points to add'], decr: ['delta', 'Points to subtract'] })[
    String(board.operator)] ?? ['score', 'Score'];
  return action({
    label: 'Report score', grant: `leaderboards:write:${board.id}`, style: 'primary',
    fields: [{ name: 'user', label: 'Player', value: user }, { name: member, label, type: 'number' },
      { name: 'subscore', label: 'Subscore', type: 'number', optional: true, hint: 'Breaks ties' },
      { name: 'name', label: 'Display name', optional: true },
      ...board.grace_seconds ? [{ name: 'season', label: 'Season', type: 'number', optional: true,
        hint: 'For a late score; by default the running season' }] : []],
    async run(values, key) {
      if (board.decimals && Math.abs(values[member]) * 10 ** board.decimals >= EXACT_UNITS) {
        throw invalid(member, 'A browser would round this number: send it through the API.');
      }
      const answer = await send('POST', `${path(board.id)}/scores`, { ...values, event_id: key });
      const rank = answer.rank ? ` and rank ${number(answer.rank)}` : '';
      return { message: `${answer.user} has the score ${number(answer.score, DECIMALS_MAX)}${rank}.` };
    },
  });
}

/** @param {Json} board @param {Record<string, string>} headers */
const changes = (board, headers) => [
  report(board),
  action({
    label: 'Edit', grant: operate(board.id), fields: rules(board),
    run: (values) => send('PUT', `${path(board.id)}/settings`,
      { reset: null, time_zone: null, ...board.grace_seconds && { grace_seconds: null }, ...withMarks(values) },
      headers)
      .then(() => ({ message: 'The leaderboard is saved.' })),
  }),
  action({
    label: 'End season', grant: operate(board.id),
    about: `Season ${board.season} ${board.grace_seconds
      ? `takes late scores for ${number(board.grace_seconds)} seconds`
      : 'keeps its final standings'}, and season ${board.season + 1} begins empty.`,
    run: () => send('POST', `${path(board.id)}/seasons/${board.season}/end`, {})
      .then(() => ({ message: `Season ${board.season} has ended.`, href: address(board.id) })),
  }),
  action({
    label: 'Delete', grant: operate(board.id), style: 'danger',
    about: `Deletes ${board.id} with the scores of all its seasons, for good.`,
    run: () => send('DELETE', path(board.id))
      .then(() => ({ message: 'The leaderboard is deleted.', href: PARENT.href })),
  }),
];

/** @param {Json} row */
const points = ({ score, subscore }) => html`${number(score, DECIMALS_MAX)}${
  subscore ? html` <span class="quiet">(${number(subscore)})</span>` : nothing}`;

/** @param {string} name @param {string} [own] @returns {import('../core/ui.js').Column[]} */
const ranks = (name, own = '') => [
  { label: 'Rank',
    cell: (row) => html`<span class="rank ${row.rank <= 3 ? 'podium' : ''}">${number(row.rank)}</span>` },
  { label: 'Player', cell: (row) => html`${row.user === own ? html`<strong>${row.user}</strong>`
    : link(playerAddress(name, row.user), row.user)} <span class="quiet">${row.name}</span>` },
  { label: 'Score', number: true, cell: points },
];

/** @param {string} name @param {string} user */
async function found(name, user) {
  const near = await find(`${path(name)}${url`/users/${user}/around`}`, { n: 0, season: query('season') });
  return near ? table('Found player', ranks(name), near.entries) : empty(`${user} has no score in this season.`);
}

/** @param {string} name @param {string} season */
const deleteSeason = (name, season) => action({
  label: 'Delete season', grant: operate(name), style: 'small danger',
  about: `Deletes season ${season} of ${name} with its scores, for good.`,
  run: () => send('DELETE', path(name) + url`/seasons/${season}`)
    .then(() => ({ message: `Season ${season} is deleted.`, href: address(name) })),
});

/** @param {string} name @param {Json[]} seasons */
const seasonsCard = (name, seasons) => card('Seasons', table('Seasons', [
  { label: 'Season', cell: (row) => link(withQuery(address(name), { season: row.ended_at && row.season }),
    `Season ${row.season}`) },
  { label: 'Ended', cell: (row) => (row.ended_at ? time(row.ended_at) : badge('running', 'good')) },
  { label: 'Players', number: true, cell: (row) => number(row.total) },
], seasons));

/** @param {string} name */
const revocations = (name) => list({
  title: 'Revocations', path: `${path(name)}/revocations`, member: 'entries', cursor: 'revocations_cursor',
  none: empty('No score has been revoked.'),
  columns: [
    { label: 'Player', cell: (row) => (
      row.score === null ? row.user : link(playerAddress(name, row.user, row.season), row.user)) },
    { label: 'Reason', cell: (row) => html`${row.reason}<br><span class="quiet">${time(row.revoked_at)}</span>` },
    { label: 'Before', number: true, cell: (row) => number(row.lost_score, DECIMALS_MAX) },
    { label: 'After', number: true, cell: (row) => number(row.score, DECIMALS_MAX) },
  ],
});

/** The settings lack the running season, which the leaderboard's row in the list has. @param {string} name */
async function boardOf(name) {
  const [{ document: settings, headers }, page] = await Promise.all(
    [getToEdit(`${path(name)}/settings`), get(ALL, { prefix: name, limit: 1 })]);
  return { settings, headers, board: { ...page.leaderboards[0], ...settings } };
}

/** @type {import('../core/router.js').View} */
async function detail({ name }) {
  const season = query('season');
  const [{ settings, board, headers }, { seasons }, standings, player, revoked] = await Promise.all([
    boardOf(name), get(`${path(name)}/seasons`, { limit: SEASONS_SHOWN }),
    list({
      title: season ? `Ranks of season ${season}` : 'Live ranks', path: path(name), member: 'entries',
      parameters: { season }, columns: ranks(name),
      actions: season && [link(address(name), 'Current season'), deleteSeason(name, season)],
      none: empty(season ? 'Nobody has scored in this season.' : 'No scores yet. Report the first one.'),
    }),
    query('player') && found(name, query('player')), may(operate(name)) ? revocations(name) : nothing]);
  return html`${heading(name, { parents: [PARENT], actions: changes(board, headers) })}
  ${columns(html`<div class="stack">${standings}${revoked}</div>`, html`<div class="stack">
    ${card('Find a player', html`${filters([{ name: 'player', label: 'Player id' },
    { name: 'season', label: 'Season', type: 'number' }], 'Find')}${player}`)}
    ${card('Settings', facts({
    Winner: ORDERS[board.order], Scores: OPERATORS[board.operator], 'Equal scores': TIES[board.tie],
    'New season': board.reset ? html`${id(board.reset)} in ${board.time_zone}` : 'By hand',
    Decimals: board.decimals, 'Late scores': board.grace_seconds && `For ${number(board.grace_seconds)} seconds`,
    'Members are users': yesOrNo(board.members_are_users), 'Tokens may read it': yesOrNo(board.readable_by_tokens),
    'Next reset': board.next_reset_at && time(board.next_reset_at), Opened: time(board.opened_at),
    Partition: board.partition === 'single' ? '' : board.partition, Ranks: board.backend === 'redis' ? 'In Redis' : '',
  }))}${seasonsCard(name, seasons)}</div>`)}
  ${source(`${path(name)}/settings`, settings)}`;
}

/** @param {string} name @param {string} own the path of the player @param {string | number} season */
const reports = (name, own, season) => list({
  title: 'Reports', path: `${own}/history`, member: 'entries', parameters: { season },
  none: empty('The log no longer has the reports of this player.'),
  columns: [
    { label: 'Reported', cell: (row) => time(row.reported_at) },
    { label: 'New score', number: true, cell: points },
    { label: '', cell: (row) => html`<div class="row">${action({
      label: 'Revoke', grant: operate(name), style: 'small danger', fields: [{ name: 'reason', label: 'Reason' }],
      about: html`Takes back the report of ${time(row.reported_at)}, and all later ones of this player in the season.`,
      async run({ reason }) {
        const answer = await send('POST', withQuery(`${own}/revoke`, { season }), { from: row.position, reason });
        return { message: 'The reports are revoked.', href: answer.score === null ? ranksAddress(name) : undefined };
      },
    })}</div>` },
  ],
});

/** @type {import('../core/router.js').View} */
async function playerPage({ name, user }) {
  const own = `${path(name)}${url`/users/${user}`}`;
  const { board } = await boardOf(name);
  // The season is fixed before the user confirms, so that a reset meanwhile cannot hit another one.
  const season = query('season') || board.season;
  const [standing, around, reported] = await Promise.all([get(own, { season }), get(`${own}/around`, { season }),
    may(operate(name)) ? reports(name, own, season) : nothing]);
  const remove = action({
    label: 'Remove player', grant: operate(name), style: 'danger',
    about: `Removes the score of ${user} from season ${season}. The players below move up.`,
    run: () => send('DELETE', withQuery(own, { season }))
      .then(() => ({ message: `The player is removed from season ${season}.`, href: ranksAddress(name) })),
  });
  return html`${heading(standing.name || user, {
    parents: [PARENT, { text: name, href: ranksAddress(name) }],
    actions: [Number(season) === board.season ? report(board, user) : nothing, remove, personButton(user)] })}
  ${figures({ Rank: number(standing.rank), Score: points(standing), Percentile: number(standing.percentile, 1),
    Season: season })}
  ${columns(html`<div class="stack">${card('Neighbours', table('Neighbours', ranks(name, user), around.entries))}
    ${standing.metadata && card('Metadata', facts(standing.metadata))}</div>`, reported)}
  ${source(withQuery(own, { season }), standing)}`;
}

const playerHit = (/** @type {Json} */ { leaderboard, user, name }) => (
  personHit('Player', user, name, address(leaderboard) + url`/players/${user}`));

const playerList = () => list({
  title: 'Players', path: '/v1/players', member: 'players', none: empty('Nothing matches.'),
  parameters: { search: query('search'), prefix: query('prefix') || readPrefix('leaderboards') },
  columns: [
    { label: 'Player', cell: (row) => link(playerHit(row).href, row.user) },
    { label: 'Name', cell: (row) => row.name },
    { label: 'Leaderboard', cell: (row) => link(address(row.leaderboard), row.leaderboard) },
  ],
});

const listing = async () => html`${sectionHeading(leaderboards, create())}${await list({
  path: ALL, member: 'leaderboards',
  filters: [SEARCH, { name: 'prefix', label: 'Id begins with', value: readPrefix('leaderboards') }],
  none: empty('No leaderboards yet. Add one, and report a score.'),
  columns: [
    { label: 'Leaderboard', cell: (row) => link(address(row.id), row.id) },
    { label: 'Players', number: true, cell: (row) => number(row.total) },
    { label: 'Season', number: true, cell: (row) => row.season },
    { label: 'Winner', cell: (row) => ORDERS[row.order] },
    { label: 'Scores', cell: (row) => OPERATORS[row.operator] },
    { label: 'Next reset', cell: (row) => time(row.next_reset_at) },
  ],
})}${query('search') ? await playerList() : nothing}`;

/** @type {import('../core/router.js').Section} */
export const leaderboards = {
  name: 'leaderboards', title: 'Leaderboards', system: 'leaderboards', manual: 'leaderboards',
  icon: 'M9 20V5h6v15M9 10H3v10h18v-7h-6',
  purpose: 'Exact ranks of players as they score, in seasons.',
  pages: [{ path: '', view: listing }, { path: ':name', view: detail },
    { path: ':name/players/:user', view: playerPage }],
  command: () => curl('POST', ALL, { id: 'chess' }),
  count: () => count(ALL, ['leaderboard', 'leaderboards'], readPrefix('leaderboards')),
  async search(text) {
    const hit = (/** @type {Json} */ board) => ({ text: `Leaderboard ${board.id}`, href: address(board.id) });
    const parameters = { prefix: readPrefix('leaderboards'), search: text };
    const href = url`/console/leaderboards?search=${text}`;
    return (await Promise.all([
      find(`${path(text)}/settings`).then((found) => found && hit({ id: text })),
      hits({ path: ALL, member: 'leaderboards', parameters, href, hit }),
      find(url`/v1/users/${text}/scores`).then((found) => found?.scores.length > 0
        && playerHit({ ...found.scores[0].entry, leaderboard: found.scores[0].id })),
      hits({ path: '/v1/players', member: 'players', parameters, href, hit: playerHit }),
    ])).flat();
  },
};
