/** The node and the caller that this tab works with. */
import { get } from './api.js';

/** @type {{info: import('./api.js').Json, caller: {tenant: number, key_id?: string, user?: string, grants: string[],
 *    runs_cluster: boolean} | undefined}} */
export const session = { info: undefined, caller: undefined };

/** Reads both; throws a Problem with the status 401 if the node wants another key. */
export async function signIn() {
  session.info = await get('/v1/info');
  session.caller = await get('/v1/whoami');
}

/**
 * Whether the caller has a grant, by the rules of the node, which checks every request again.
 * @param {string} wanted such as `wallet:write`, or `wallet:write:alice` for one name
 */
export function may(wanted) {
  const [system, action, ...name] = wanted.split(':');
  if (wanted === 'cluster:operate') return session.caller?.runs_cluster ?? false;
  return (session.caller?.grants ?? []).some((grant) => {
    const [own, allowed, ...prefix] = (grant.includes(':') ? grant : `:${grant}`).split(':');
    if (own !== '' && own !== system) return false;
    if (system === 'keys') return allowed === 'operate' || (own === system && allowed === action);
    if (allowed === 'score') return system === 'leaderboards' && action === 'write';
    const shows = action === 'read' && allowed === 'view' && name.length === 0;
    return (allowed === action || shows || (action === 'group' && allowed === 'read')) &&
      (name.length === 0 || name.join(':').startsWith(prefix.join(':')));
  });
}

/** The prefix that limits the caller's reads in a system; empty if it reads all names. @param {string} system */
export function readPrefix(system) {
  const start = `${system}:read:`;
  return may(start) ? '' : session.caller?.grants.find((grant) => grant.startsWith(start))?.slice(start.length) ?? '';
}
