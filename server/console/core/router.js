/** Addresses: every view and every filter has one. */

/**
 * @typedef {import('/console/lib/lit-html.js').TemplateResult} Markup
 * @typedef {(params: Record<string, string>) => Markup | Promise<Markup>} View
 *   Reads what it shows and returns it. It runs again whenever that may have changed.
 * @typedef {object} Page
 * @property {string} path below the section, such as `accounts/:id`; empty for its first page
 * @property {View} view
 * @property {string} [tab] its name in the tabs of the section
 * @property {number} [seconds] the longest time between two runs of the view; with 0 only the user causes one
 * @typedef {{text: string, href: string}} Link
 * @typedef {Link & {isGap?: boolean}} Hit A gap is no result: it says what the search has left out.
 * @typedef {object} Section
 * @property {string} name the first segment of its addresses
 * @property {string} title
 * @property {string} system its name in grants
 * @property {string} icon an SVG path in a square of 24
 * @property {string} purpose one sentence
 * @property {string} manual the name of its page in the manual
 * @property {Page[]} pages the first that matches is shown
 * @property {string} [alias] an earlier name
 * @property {() => string | undefined} [moved] its address for the current one, if that is another product's
 * @property {() => string} [command] a first request, for an empty system
 * @property {() => Promise<{count: number, unit: [string, string]}>} [count] for the overview
 * @property {() => Promise<Link[]>} [attention] the things that wait for an operator
 * @property {(text: string) => Promise<(Hit | undefined | false)[]>} [search] the objects with an id or a name
 */

/** A parameter of the current address; empty if it is missing. @param {string} name */
export const query = (name) => new URLSearchParams(location.search).get(name) ?? '';

/** The current address with other parameters; an empty value removes one. @param {Record<string, string>} changes */
export function here(changes) {
  const address = new URL(location.href);
  for (const [name, value] of Object.entries(changes)) {
    if (value === '') address.searchParams.delete(name);
    else address.searchParams.set(name, value);
  }
  return address.pathname + address.search;
}

/** Shows another view. @param {string} href @param {boolean} [replaces] whether Back skips the current one */
export function go(href, replaces = false) {
  history[replaces ? 'replaceState' : 'pushState'](null, '', href);
  dispatchEvent(new Event('popstate'));
}

/** Runs the current view again. */
export const refresh = () => dispatchEvent(new Event('refresh'));

/** A segment of an address; one that is not percent-encoded stands for itself. @param {string} segment */
function decoded(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/** The section, page and parameters of the current address. @param {Section[]} sections */
export function route(sections) {
  const [name = '', ...segments] = location.pathname.replace(/\/$/, '').split('/').slice(2).map(decoded);
  const section = sections.find((one) => one.name === name || one.alias === name);
  for (const page of section?.pages ?? []) {
    const parts = page.path.split('/').filter(Boolean);
    if (parts.length === segments.length && parts.every((part, i) => part[0] === ':' || part === segments[i])) {
      return { section, page, params: Object.fromEntries(parts.map((part, i) => [part.slice(1), segments[i]])) };
    }
  }
  return { section, page: undefined, params: {} };
}

/** Follows links within the console without loading the page again. @param {MouseEvent} event */
export function follow(event) {
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  const href = link?.getAttribute('href') ?? '';
  const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.defaultPrevented;
  if (isPlain && /^\/($|\?|console\/)/.test(href)) {
    event.preventDefault();
    go(href);
  }
}
