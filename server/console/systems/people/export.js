/** Reads the export of a person. Each part is a page of one route; its name is an index, a dot and a cursor. */
import { get, url } from '../../core/api.js';

/**
 * @typedef {import('../../core/api.js').Json} Json
 * @typedef {{source: string, data: Json, next?: string}} Part `next` names the next page of the same route.
 */

const indexOf = (/** @type {string} */ name) => parseInt(name, 10);
const hasCursor = (/** @type {string | null} */ name) => /^\d+\../.test(name ?? '');

/** @param {string} user @param {string} part */
const read = (user, part) => get(url`/v1/users/${user}/export`, { part, consistency: 'strong' });

/** All pages of all routes. @param {string} user @returns {Promise<Part[]>} */
export async function wholeExport(user) {
  const parts = [];
  for (let name = ''; name !== null;) {
    const { source, data, next_part: next } = await read(user, name);
    if (source) parts.push({ source, data });
    name = next;
  }
  return parts;
}

/**
 * One page of each route, so that a long history costs no further requests.
 * @param {string} user @param {string} chosen the part that replaces the first page of its route
 * @returns {Promise<Part[]>}
 */
export async function firstPages(user, chosen) {
  const parts = [];
  for (let name = ''; name !== null;) {
    const first = await read(user, name);
    const isChosen = hasCursor(first.next_part) && indexOf(first.next_part) === indexOf(chosen);
    const { source, data, next_part: next } = isChosen ? await read(user, chosen) : first;
    if (source) parts.push({ source, data, next: hasCursor(next) ? next : undefined });
    name = hasCursor(next) ? `${indexOf(next) + 1}.` : next;
  }
  return parts;
}
