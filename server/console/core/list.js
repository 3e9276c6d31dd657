/** Lists with filters and pages. */
import { Problem, get } from './api.js';
import { filters as filterForm } from './forms.js';
import { here, query } from './router.js';
import { card, empty, html, nothing, notice, table } from './ui.js';

/** @typedef {import('./api.js').Json} Json @typedef {import('./router.js').Hit} Hit */

const PAGE = 25;
const PAGE_MAX = 1000;
const HITS_MAX = 8;
const SHORT_PAGES_MAX = 20;

/** The filter of a list that the node can search. @type {import('./forms.js').Field} */
export const SEARCH = { name: 'search', label: 'Word begins with' };

/**
 * A short or empty page may have a next one. Joins up to `max` of those to it, until it has `least` rows.
 * @param {(cursor: string) => Promise<Json>} read @param {string} member @param {string} cursor @param {number} max
 * @param {number} least @returns {Promise<Json>}
 */
async function filled(read, member, cursor, max, least) {
  const page = await read(cursor);
  if (max === 0 || !page.next_cursor || page[member].length >= least) return page;
  const rest = await filled(read, member, page.next_cursor, max - 1, least - page[member].length);
  return { ...rest, [member]: [...page[member], ...rest[member]] };
}

/**
 * A card with one page of a collection. The filters and the cursor are parameters of the address.
 * @param {object} list
 * @param {string} list.path
 * @param {string} list.member the array in the answer
 * @param {import('./ui.js').Column[]} list.columns
 * @param {unknown} list.none the empty state
 * @param {string} [list.title]
 * @param {unknown} [list.actions] beside the title
 * @param {import('./forms.js').Field[]} [list.filters] named as the parameters of the request
 * @param {Parameters<typeof get>[1]} [list.parameters] further parameters of the request
 * @param {(row: import('./api.js').Json) => Promise<object>} [list.extend] reads further members of a row
 * @param {string} [list.cursor] its parameter of the address, where two lists of a page have the same member
 */
export async function list({
  path, member, columns, none, title = '', actions, filters = [], parameters, extend, cursor = `${member}_cursor`,
}) {
  const chosen = Object.fromEntries(
    filters.map(({ name, value }) => [name, query(name) || value]).filter(([, value]) => value));
  const isFiltered = filters.some(({ name }) => query(name)) || query(cursor) !== '';
  let content;
  try {
    const read = (/** @type {string} */ from) => get(path, { limit: PAGE, ...parameters, ...chosen, cursor: from });
    const page = await filled(read, member, query(cursor), chosen.search ? 0 : SHORT_PAGES_MAX, PAGE);
    await Promise.all(page[member].map(async (/** @type {object} */ row) => Object.assign(row, await extend?.(row))));
    const unmatched = empty(page.next_cursor ? 'Nothing matches so far.' : 'Nothing matches.');
    content = html`${table(title || member, columns, page[member], isFiltered ? unmatched : none)}
      ${query(cursor) || page.next_cursor ? html`<div class="row end">
        ${query(cursor) && html`<a class="button" href=${here({ [cursor]: '' })}>First page</a>`}
        ${page.next_cursor && html`<a class="button" href=${here({ [cursor]: page.next_cursor })}>Next page</a>`}
      </div>` : nothing}`;
  } catch (error) {
    if (!(error instanceof Problem) || ![400, 403].includes(error.status)) throw error;
    content = notice(error.message, error.status === 400 ? 'bad' : 'warn');
  }
  return card(title, html`${filters.length > 0 ? filterForm(filters) : nothing}${content}`, actions);
}

/**
 * The rows of all pages of a collection.
 * @param {string} path @param {string} member @param {Parameters<typeof get>[1]} [parameters]
 * @returns {Promise<Json[]>}
 */
export async function all(path, member, parameters) {
  const rows = [];
  let cursor;
  do {
    const page = await get(path, { limit: PAGE_MAX, ...parameters, cursor });
    rows.push(...page[member]);
    cursor = page.next_cursor;
  } while (cursor);
  return rows;
}

/** The node's count and sums of a collection. @param {string} path @param {string} [prefix] of the ids */
export const totals = async (path, prefix) => (await get(path, { only: 'totals', prefix })).totals;

/**
 * Counts a collection, for the overview.
 * @param {string} path @param {[string, string]} unit in the singular and the plural @param {string} [prefix]
 */
export const count = async (path, unit, prefix) => ({ count: (await totals(path, prefix)).count, unit });

/** Whether a name, or a word of it, begins with a text, in any case. @param {string} name @param {string} text */
export function begins(name, text) {
  const [whole, start] = [name, text].map((one) => one.toLowerCase());
  return [...whole.matchAll(/^|(?<![\p{L}\p{N}])/gu)].some(({ index }) => whole.startsWith(start, index));
}

/**
 * Asks the node for the first matches in a collection.
 * @param {object} search
 * @param {string} search.path
 * @param {string} search.member the array in the answer
 * @param {(row: Json) => Hit} search.hit
 * @param {string} search.href the page that has the rest
 * @param {Parameters<typeof get>[1]} search.parameters the node's filters
 * @returns {Promise<Hit[]>}
 */
export async function hits({ path, member, hit, href, parameters }) {
  try {
    const page = await get(path, { limit: HITS_MAX, ...parameters });
    const gap = { text: `More ${member} may match.`, href, isGap: true };
    return [...page[member].map(hit), ...page.next_cursor ? [gap] : []];
  } catch (error) {
    if (!(error instanceof Problem) || ![400, 403, 404, 410].includes(error.status)) throw error;
    return error.status === 403 ? [{ text: `This key cannot search all ${member}.`, href, isGap: true }] : [];
  }
}
