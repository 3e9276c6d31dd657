/** API keys and the audit trail. */
import { find, get, send, url } from '../core/api.js';
import { action, invalid } from '../core/forms.js';
import { hits, list } from '../core/list.js';
import { may, session } from '../core/session.js';
import {
  badge, card, code, empty, facts, heading, html, id, link, notice, sectionHeading, source, time,
} from '../core/ui.js';

/** @typedef {import('../core/api.js').Json} Json */

const path = (/** @type {string} */ name) => url`/v1/keys/${name}`;
const address = (/** @type {string} */ name) => url`/console/keys/${name}`;
const status = (/** @type {Json} */ key) => badge(Date.parse(key.expires_at) <= Date.now() ? 'expired' : 'active');

/** The systems of grants, by their names there; the first stands for all. */
const SYSTEMS = {
  '': 'All systems', wallet: 'Wallet', payments: 'Payments', hotel: 'Hotels', leaderboards: 'Leaderboards',
  friends: 'Friends', places: 'Places', queue: 'Queue', metrics: 'Metrics', alerts: 'Alerts', webhooks: 'Webhooks',
  users: 'Users', keys: 'Keys',
};
const PREFIXED = /** @type {const} */ (['wallet', 'hotel', 'leaderboards', 'queue']);
const ACTIONS = ['read', 'write', 'operate'];

/** @type {import('../core/forms.js').Field} */
const GRANTS = {
  name: 'grants', label: 'Grants', hint: 'Each action stands alone: write does not include read.',
  group: {
    markup: html`<table class="grants">
      <thead><tr><th scope="col">System</th>${ACTIONS.map((one) => html`<th scope="col">${one}</th>`)}</tr></thead>
      <tbody>${Object.entries(SYSTEMS).map(([system, title]) => html`<tr><th scope="row">${title}</th>
        ${ACTIONS.map((one) => html`<td><input type="checkbox" name="grant" value=${system ? `${system}:${one}` : one}
          aria-label="${title}: ${one}"></td>`)}</tr>`)}</tbody></table>
      <label class="row"><input type="checkbox" name="grant" value="score">Report scores, and nothing else</label>
      <details><summary>Limit a system to some names</summary><div class="stack">${PREFIXED.map((system) => html`
        <label class="field">${SYSTEMS[system]}: names begin with<input name="prefix-${system}" autocomplete="off">
        </label>`)}</div></details>`,
    read(form) {
      const inputs = [...form.querySelectorAll('input')];
      const chosen = inputs.filter((one) => one.name === 'grant' && one.checked).map((one) => one.value);
      const prefix = (/** @type {string} */ system) => (
        inputs.find((one) => one.name === `prefix-${system}`)?.value.trim());
      const idle = PREFIXED.find((system) => prefix(system) && (chosen.some((grant) => ACTIONS.includes(grant))
        || !chosen.some((grant) => grant.startsWith(`${system}:`))));
      if (idle) throw invalid('grants', `To limit ${SYSTEMS[idle]}, choose its own actions, and none of All systems.`);
      if (chosen.length === 0) throw invalid('grants', 'Choose at least one grant.');
      return chosen.map((grant) => [grant, prefix(grant.split(':')[0])].filter(Boolean).join(':'));
    },
  },
};

const create = () => action({
  label: 'Create key', grant: 'keys:write', style: 'primary',
  fields: [
    { name: 'name', label: 'Name' },
    GRANTS,
    { name: 'expires_at', label: 'Expires', type: 'datetime-local', optional: true },
    ...(may('cluster:operate') ? [{ name: 'tenant', label: 'Tenant', type: 'number', optional: true }] : []),
  ],
  async run(values) {
    const key = await send('POST', '/v1/keys', values);
    return { show: html`<p>Copy the key now. The node keeps only its hash.</p>${code(key.key)}
      ${key.warning && notice(key.warning, 'warn')}` };
  },
});

const caller = () => (session.caller?.key_id
  ? card('Signed in', facts({
    Key: id(session.caller.key_id), Tenant: session.caller.tenant, Grants: id(session.caller.grants.join(', ')) }))
  : notice(html`This node allows every request without a key. Give it an owner before others can reach it.
    ${link('/docs/security#the-owner', 'Set up the owner')}`, 'warn'));

const listing = async () => html`${sectionHeading(keys, create())}${caller()}${await list({
  path: '/v1/keys', member: 'keys',
  none: empty('No keys yet. Create one for each service. The keys in the settings are not listed.'),
  columns: [
    { label: 'Name', cell: (row) => link(address(row.key_id), row.name) },
    { label: 'Status', cell: status },
    { label: 'Tenant', number: true, cell: (row) => row.tenant },
    { label: 'Grants', cell: (row) => id(row.grants.join(', ')) },
    { label: 'Expires', cell: (row) => time(row.expires_at ?? 'never') },
  ],
})}`;

const trail = async () => html`${sectionHeading(keys, create())}${await list({
  path: '/v1/audit/actions', member: 'actions',
  none: empty('No actions yet. The trail records what operators change with a key.'),
  columns: [
    { label: 'Time', cell: (row) => time(row.time) },
    { label: 'Action', cell: (row) => id(row.action) },
    { label: 'Status', cell: (row) => badge(String(row.status), row.status < 400 ? 'good' : 'bad') },
    { label: 'Key', cell: (row) => id(row.key_id) },
    { label: 'Tenant', number: true, cell: (row) => row.tenant },
  ],
})}`;

/** @type {import('../core/router.js').View} */
async function detail({ name }) {
  const key = await get(path(name));
  const actions = [
    action({
      label: 'Expire', grant: 'keys:write', about: `Ends the key ${key.name} and its tokens.`,
      fields: [{ name: 'expires_at', label: 'Time', type: 'datetime-local', optional: true, hint: 'Empty means now' }],
      run: (values) => send('POST', `${path(name)}/expire`, values).then(() => ({ message: 'The expiry is set.' })),
    }),
    action({
      label: 'Delete', grant: 'keys:write', style: 'danger', about: `Every request with ${key.name} fails from now on.`,
      run: () => send('DELETE', path(name)).then(() => ({ message: 'The key is deleted.', href: '/console/keys' })),
    }),
  ];
  return html`${heading(html`${key.name} ${status(key)}`, {
    parents: [{ text: 'Keys', href: '/console/keys' }], actions })}
  ${card('Key', facts({
    Id: id(key.key_id), Tenant: key.tenant, Grants: id(key.grants.join(', ')), Created: time(key.created_at),
    'Created by': key.created_by && id(key.created_by), Expires: time(key.expires_at ?? 'never'),
  }))}${source(path(name), key)}`;
}

/** @type {import('../core/router.js').Section} */
export const keys = {
  name: 'keys', title: 'Keys', system: 'keys', manual: 'security',
  icon: 'M11 13l9-9M16 8l3 3M12 16a4 4 0 1 1-8 0 4 4 0 0 1 8 0z',
  purpose: 'A key for each service, with only the rights that it needs.',
  pages: [
    { path: '', tab: 'Keys', view: listing },
    { path: 'audit', tab: 'Audit trail', view: trail },
    { path: ':name', view: detail },
  ],
  async search(text) {
    const hit = (/** @type {Json} */ key) => ({ text: `Key ${key.name}`, href: address(key.key_id) });
    const found = await find(path(text));
    return [found && hit(found), ...await hits(
      { path: '/v1/keys', member: 'keys', parameters: { search: text }, hit, href: '/console/keys' })];
  },
};
