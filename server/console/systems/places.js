/** Businesses, and searches on a map. */
import { curl, find, get, getToEdit, send, url, withQuery } from '../core/api.js';
import { action, filters, invalid, words } from '../core/forms.js';
import { hits, list } from '../core/list.js';
import { MapElement, distance, map, pointFields, pointOf } from '../core/map.js';
import { go, here, query } from '../core/router.js';
import {
  badge, card, columns, counted, empty, facts, heading, html, id, link, nothing, notice, number, sectionHeading, source,
  table,
} from '../core/ui.js';

/** @typedef {import('../core/api.js').Json} Json @typedef {import('../core/map.js').Point} Point */

const ALL = '/v1/businesses';
const WITHIN = '/v1/search/within';
const WORLD = '-180,-90,180,90';
const MARKS_MAX = 200;
const RADIUS = { usual: 1000, max: 20_000 };

/** @type {import('../core/ui.js').Column} */
const DISTANCE = { label: 'Distance', number: true, cell: (row) => distance(row.distance_m) };

const path = (/** @type {string} */ name) => url`/v1/businesses/${name}`;
const address = (/** @type {string} */ name) => url`/console/places/${name}`;

/** @param {Json} business */
const markOf = (business) => ({ at: pointOf(business), text: business.name, href: address(business.business_id) });

/** @param {Json} business @param {Point} [at] @returns {import('../core/forms.js').Field[]} */
const fields = (business, at) => [
  { name: 'name', label: 'Name', value: business.name },
  ...pointFields(at),
  ...[
    { name: 'category', label: 'Category' },
    { name: 'address', label: 'Address' },
    { name: 'hours', label: 'Opening hours', hint: 'Such as Mo-Fr 09:00-18:00; Sa 10:00-14:00' },
    { name: 'time_zone', label: 'Time zone', suggestions: Intl.supportedValuesOf('timeZone'),
      hint: 'By default that of the place' },
    { name: 'phone', label: 'Phone' },
    { name: 'website', label: 'Website', type: 'url' },
  ].map((field) => ({ ...field, optional: true, value: business[field.name] ?? '' })),
];

/** @param {Json} answer */
const saved = (answer) => ({ href: address(answer.business_id), ...(answer.hours_understood === false
  ? { message: 'The business is saved, but its opening hours are not understood.', tone: /** @type {const} */ ('warn') }
  : { message: 'The business is saved.' }) });

/** @param {Point} [at] */
const create = (at) => action({
  label: 'Add business', grant: 'places:write', style: 'primary',
  fields: [...fields({}, at), { name: 'business_id', label: 'Id', optional: true, hint: 'By default a random one' }],
  async run({ business_id: name, ...business }, random) {
    if (name && await find(path(name))) throw invalid('business_id', 'A business has this id already.');
    return saved(await send('PUT', path(name ?? random), business));
  },
});

/** A `PUT` replaces a business, so the members without a field go with it. @param {Json} business */
const changes = (business, /** @type {Record<string, string>} */ headers) => [
  action({
    label: 'Edit', grant: 'places:write', fields: fields(business, pointOf(business)),
    async run(values) {
      const others = business.categories?.filter((/** @type {string} */ one) => one !== business.category);
      const categories = values.category === business.category ? business.categories : others;
      const kept = { metadata: business.metadata, categories: categories?.length ? categories : undefined };
      // A field drops line breaks and outer spaces, so one that shows the stored text has not been changed.
      const untouched = Object.entries(business).filter(([name, stored]) => (
        typeof stored === 'string' && stored.replace(/[\r\n]/g, '').trim() === values[name]));
      return saved(await send('PUT', path(business.business_id),
        { ...kept, ...values, ...Object.fromEntries(untouched) }, headers));
    },
  }),
  action({
    label: 'Delete', grant: 'places:write', style: 'danger', about: `Searches no longer find ${business.name}.`,
    run: () => send('DELETE', path(business.business_id), undefined, headers)
      .then(() => ({ message: 'The business is deleted.', href: '/console/places' })),
  }),
];

/** @param {string} state */
const opening = (state) => badge(state === 'unknown' ? 'hours unknown' : state, state === 'open' ? 'good' : '');

/** @param {Json} business @param {Json[]} days */
function week(business, days) {
  const minutes = (/** @type {string} */ clock) => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));
  const bar = (/** @type {Json} */ { from, to, opening: state }) => html`<svg aria-hidden="true">
    <rect class=${state} x="${minutes(from) / 14.4}%" width="${(minutes(to) - minutes(from)) / 14.4}%" height="100%"/>
    </svg>`;
  return html`${business.hours && html`<p>${id(business.hours)}</p>`}${table('Opening hours', [
    { label: 'Day', cell: ({ date }) => html`<time datetime=${date}>${new Date(date)
      .toLocaleDateString('en-GB', { weekday: 'short', day: 'numeric', month: 'short', timeZone: 'UTC' })}</time>` },
    { label: 'Local time', cell: ({ ranges }) => ranges.map((/** @type {Json} */ range) => (
      `${range.from}–${range.to}${range.opening === 'open' ? '' : ' (perhaps)'}`)).join(', ') || 'closed' },
    { label: '0 to 24 h', cell: ({ ranges }) => html`<div class="hours">${ranges.map(bar)}</div>` },
  ], days, business.hours
    ? notice(html`The node does not understand these hours, so no search finds the business open.
      ${link('/docs/places#opening-hours', 'How to write them')}`, 'warn')
    : empty('No opening hours. Edit the business to add them.'))}`;
}

/** @type {import('../core/router.js').View} */
async function detail({ name }) {
  const [{ document: business, headers }, hours] = await Promise.all(
    [getToEdit(path(name)), get(`${path(name)}/hours`)]);
  const at = pointOf(business);
  const categories = [...new Set([business.category, ...business.categories ?? []])].filter(Boolean);
  return html`${heading(html`${business.name} ${opening(hours.opening)}`, {
    parents: [{ text: 'Places', href: '/console/places' }], actions: changes(business, headers) })}
  ${columns(html`<div class="stack">${card('Business', html`${facts({
    Id: id(name),
    Categories: categories.length > 0 ? categories.map((category, i) => html`${i > 0 ? ', ' : ''}${
      link(withQuery('/console/places', { category }), category)}`) : '',
    Address: business.address, Coordinates: at.join(', '), 'Time zone': business.time_zone, Phone: business.phone,
    Website: business.website,
  })}${business.metadata && facts(business.metadata)}`)}${card('Opening hours', week(business, hours.days))}</div>`,
  card('Map', map(`Map with ${business.name}`, { subject: at.join(), marks: [{ at, text: business.name }] }),
    link(withQuery('/console/places', { near: at.join() }), 'Search nearby')))}
  ${source(path(name), business)}`;
}

const filtersOf = () => ({ name: query('name'), category: query('category'), open_now: query('open_now') });

/** The request that the address stands for: a circle, a rectangle, or the world. */
function searchOf() {
  const inArea = { ...filtersOf(), with_opening: true, index: query('index') };
  if (query('near')) {
    const [latitude, longitude] = words(query('near'));
    const radius = query('radius') || RADIUS.usual;
    return { path: '/v1/search/nearby', parameters: { ...inArea, latitude, longitude, radius },
      circle: { at: /** @type {Point} */ ([Number(latitude), Number(longitude)]), metres: Number(radius) } };
  }
  const area = /** @type {import('../core/map.js').Box} */ (query('bbox').split(',').map(Number));
  return { path: WITHIN, parameters: { ...inArea, bbox: query('bbox') || WORLD },
    area: query('bbox') ? area : undefined };
}

/** @param {Record<string, string>} where */
const searchAt = (where) => go(here({ near: '', radius: '', bbox: '', businesses_cursor: '', ...where }));

/** The number of matches in a box, at the one nearest to its middle. @param {import('../core/map.js').Box} box */
async function crowdIn(box) {
  const { total, businesses: [first] } = await get(WITHIN,
    { ...filtersOf(), bbox: box.map((degrees) => degrees.toFixed(7)).join(), limit: 1 });
  return first && { ...markOf(first), count: total };
}

/** The matches furthest to the south, north, west and east of one. @param {Json} business */
async function outermost({ longitude }) {
  const turned = (/** @type {number} */ degrees) => Math.round(longitude + degrees + 540) % 360 - 180;
  return (await Promise.all([[-90, 0], [90, 0], [0, turned(-90)], [0, turned(90)]].map(([lat, lng]) => (
    get('/v1/search/nearest', { ...filtersOf(), latitude: lat, longitude: lng, k: 1 })))))
    .flatMap((answer) => answer.businesses);
}

/** @param {ReturnType<typeof searchOf>} search @param {Json} found undefined if the node has refused the search */
async function mapCard({ circle, area, parameters }, found) {
  const crowd = found?.next_cursor ? { total: found.total, markOf: crowdIn } : undefined;
  const businesses = crowd && !circle && !area ? await outermost(found.businesses[0]) : found?.businesses ?? [];
  const cells = found?.explain?.cells.map((/** @type {Json} */ cell) => (
    { box: [cell.west, cell.south, cell.east, cell.north], isRead: cell.read }));
  const inView = () => {
    const shown = document.querySelector('w-map');
    if (shown instanceof MapElement) searchAt({ bbox: shown.visible });
  };
  return card('Map', html`${map(`Map with ${counted(found?.total ?? 0, 'business', 'businesses')}`, {
    subject: JSON.stringify(circle ?? area ?? parameters), marks: businesses.map(markOf), crowd, cells,
    ...(found && { circle, area }),
    onPick: (at, metres) => searchAt({ near: at.join(),
      radius: query('radius') || String(Math.max(1, Math.min(RADIUS.max, Number((metres / 3).toPrecision(1))))) }),
  })}<p class="quiet">Click the map, or press Enter on it, to search around a point.
    ${crowd && (circle || area) ? 'The markers also count the matches outside of the dashed line.' : ''}
    ${cells && `The search visited ${counted(found.explain.cells_visited, 'cell')} and tested ${
    counted(found.explain.points_tested, 'business', 'businesses')}.`}</p>`,
  html`<button type="button" class="small" @click=${inView}>Search this area</button>`);
}

async function listing() {
  const search = searchOf();
  const isSearch = search.circle || search.area || Object.values(filtersOf()).some(Boolean);
  const found = await find(search.path, { ...search.parameters, limit: MARKS_MAX, explain: query('index') && true });
  const categories = new Set(found?.businesses.flatMap((/** @type {Json} */ one) => one.category ?? []));
  return html`${sectionHeading(places, create(found && search.circle?.at))}
  ${card('', filters([
    { name: 'name', label: 'Name' },
    { name: 'category', label: 'Category', suggestions: [...categories].map(String).sort() },
    { name: 'near', label: 'Near (lat, long)' },
    { name: 'radius', label: 'Radius in m', type: 'number' },
    { name: 'open_now', label: 'Open', options: [['', 'any time'], ['true', 'now']] },
    { name: 'index', label: 'Index cells', options: [['', 'hidden'], 'quadtree', 'geohash'] },
  ], 'Search'))}
  ${columns(await mapCard(search, found), await list({
    title: isSearch && found ? `${number(found.total)} found` : counted(found?.total, 'business', 'businesses'),
    path: search.path, member: 'businesses', parameters: search.parameters,
    actions: location.search ? link('/console/places', 'Show all') : nothing,
    none: location.search ? empty('Nothing matches.')
      : empty(html`No businesses yet. Add one, or ${link('/docs/places#import', 'import a file')}.`),
    columns: [
      { label: 'Name', cell: (row) => html`${link(address(row.business_id), row.name)}
        <p class="quiet">${row.address}</p>` },
      { label: 'Category', cell: (row) => row.category },
      { label: 'Now', cell: (row) => opening(row.opening) },
      ...(search.circle ? [DISTANCE] : []),
    ],
  }))}`;
}

/** @type {import('../core/router.js').Section} */
export const places = {
  name: 'places', title: 'Places', system: 'places', manual: 'places',
  icon: 'M12 21s-7-6.2-7-11.5a7 7 0 0 1 14 0C19 14.8 12 21 12 21zM12 7a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
  purpose: 'Businesses with opening hours, found by distance, name and category.',
  pages: [{ path: '', view: listing }, { path: ':name', view: detail }],
  command: () => curl('POST', ALL, { name: 'Kiosk', latitude: 48.2, longitude: 16.37 }),
  count: async () => (
    { count: (await get(WITHIN, { bbox: WORLD, limit: 1 })).total, unit: ['business', 'businesses'] }),
  async search(text) {
    const hit = (/** @type {Json} */ one) => (
      { text: [`Business ${one.name}`, one.address].filter(Boolean).join(', '), href: address(one.business_id) });
    const [business, named] = await Promise.all([find(path(text)), hits({ path: ALL, member: 'businesses',
      parameters: { name: text }, hit, href: url`/console/places?name=${text}` })]);
    return [business?.business_id && hit(business), ...named];
  },
};
