/** Lists with filters and pages. */
import { Problem, get } from './api.js';
import { filters as filterForm } from './forms.js';
import { here, query } from './router.js';
import { card, empty, html, nothing, notice, table } from './ui.js';

const PAGE = 25;
const COUNTED = 100;
const EMPTY_PAGES_MAX = 20;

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
    let page = await read(query(cursor));
    for (let skipped = 0; skipped < EMPTY_PAGES_MAX && page[member].length === 0 && page.next_cursor; skipped++) {
      page = await read(page.next_cursor);
    }
    await Promise.all(page[member].map(async (/** @type {object} */ row) => Object.assign(row, await extend?.(row))));
    content = html`${table(title || member, columns, page[member], isFiltered ? empty('Nothing matches.') : none)}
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
 * Counts the first page of a collection, for the overview.
 * @param {string} path @param {string} member @param {[string, string]} unit in the singular and the plural
 */
export async function count(path, member, unit) {
  const page = await get(path, { limit: COUNTED });
  return { count: page[member].length, more: Boolean(page.next_cursor), unit };
}
