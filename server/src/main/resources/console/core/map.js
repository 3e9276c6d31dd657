/** A map that pans and zooms. It has no tiles: it draws the land from a file of the node, and a grid of degrees. */
import { go } from './router.js';
import { html } from './ui.js';

/**
 * @typedef {import('/console/lib/leaflet.js').Map} Sheet
 * @typedef {import('/console/lib/leaflet.js').LatLng} LatLng
 * @typedef {[number, number]} Point latitude and longitude
 * @typedef {[number, number, number, number]} Box west, south, east and north
 * @typedef {object} Scene
 * @property {string} subject the map moves to what it shows when this changes, and otherwise stays
 * @property {{at: Point, text: string, href?: string, isMain?: boolean}[]} marks
 * @property {{at: Point, metres: number}} [circle]
 * @property {Box} [area]
 * @property {{box: Box, isRead: boolean}[]} [cells] of an index
 * @property {Point[]} [trail]
 * @property {(at: Point, metres: number) => void} [onPick] gets a click, or the centre on Enter, and the map's width
 */

const LABELS_MAX = 12;
const STREET_ZOOM = 16;
const INSET_ZOOM = 3;

/** @type {typeof import('/console/lib/leaflet.js')} */
let L;

/** @type {{points: LatLng[], box: import('/console/lib/leaflet.js').LatLngBounds}[]} */
let land = [];

/** @type {Promise<unknown> | undefined} */
let loading;

async function loadLibrary() {
  const sheet = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: '/console/lib/leaflet.css' });
  const styled = new Promise((done) => { sheet.onload = sheet.onerror = done; });
  // The console's own rules come later, and win.
  document.head.prepend(sheet);
  [L] = await Promise.all([import('/console/lib/leaflet.js'), styled]);
}

/** A ring of the file is a first point and the steps from it, in fractions of a degree. */
async function loadLand() {
  const packed = await fetch('/console/land.json.gz');
  const { steps, rings } = await new Response(packed.body?.pipeThrough(new DecompressionStream('gzip'))).json();
  land = rings.map((/** @type {number[]} */ ring) => {
    const points = [];
    for (let i = 0, x = 0, y = 0; i < ring.length; i += 2) {
      points.push(L.latLng((y += ring[i + 1]) / steps, (x += ring[i]) / steps));
    }
    return { points, box: L.latLngBounds(points) };
  });
}

/** Keeps the land in view drawn, also on both sides of the antimeridian. @param {Sheet} sheet */
function addLand(sheet) {
  const shape = L.polygon([], { className: 'land', interactive: false, smoothFactor: 0.5 }).addTo(sheet);
  sheet.on('moveend', () => {
    const view = sheet.getBounds().pad(0.5);
    shape.setLatLngs([-360, 0, 360].flatMap((turn) => {
      const turned = L.latLngBounds([view.getSouth(), view.getWest() - turn], [view.getNorth(), view.getEast() - turn]);
      return land.filter(({ box }) => box.intersects(turned))
        .map(({ points }) => (turn ? points.map(({ lat, lng }) => L.latLng(lat, lng + turn)) : points));
    }));
  });
}

/** Round values between two, some `count` of them. @param {number} from @param {number} to @param {number} count */
function rounds(from, to, count) {
  const least = (to - from) / count;
  const step = [1, 2, 5, 10].map((n) => n * 10 ** Math.floor(Math.log10(least))).find((n) => n >= least) ?? least;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** @param {Sheet} sheet */
function addGrid(sheet) {
  const lines = L.polyline([], { className: 'grid', interactive: false }).addTo(sheet);
  sheet.on('moveend', () => {
    const view = sheet.getBounds().pad(0.5);
    const [west, south, east, north] = [view.getWest(), view.getSouth(), view.getEast(), view.getNorth()];
    const { x, y } = sheet.getSize().divideBy(16);
    lines.setLatLngs([...rounds(south, north, y).map((lat) => [L.latLng(lat, west), L.latLng(lat, east)]),
      ...rounds(west, east, x).map((lng) => [L.latLng(south, lng), L.latLng(north, lng)])]);
  });
}

/** A small map in a corner, which shows where on earth the large one is. @param {Sheet} sheet */
function addInset(sheet) {
  const frame = L.DomUtil.create('div', 'inset', sheet.getContainer());
  frame.inert = true;
  const inset = L.map(frame, { zoomControl: false, attributionControl: false, keyboard: false });
  addLand(inset);
  sheet.on('moveend', () => {
    frame.classList.toggle('needless', sheet.getZoom() < 2 * INSET_ZOOM);
    inset.setView(sheet.getCenter(), INSET_ZOOM, { animate: false });
  }).on('unload', () => inset.remove());
}

/** @param {Box} box */
const corners = ([west, south, east, north]) => L.latLngBounds([south, west], [north, east < west ? east + 360 : east]);

/** @param {number} degrees */
const rounded = (degrees) => Number(degrees.toFixed(6));

/** Degrees of longitude, within half a turn of a meridian. @param {number} degrees */
const wrapped = (degrees, meridian = 0) => degrees - 360 * Math.round((degrees - meridian) / 360);

/** @param {Scene} scene @returns the layers, and the part of the world that they are about */
function layersOf({ marks, circle, area, cells = [], trail = [] }) {
  const meridian = circle?.at[1] ?? (area ? corners(area).getCenter().lng : marks[0]?.at[1]);
  const near = (/** @type {Point} */ [lat, lng]) => L.latLng(lat, wrapped(lng, meridian));
  const plain = (/** @type {string} */ className) => ({ className, interactive: false });
  const layers = [
    ...cells.map(({ box, isRead }) => L.rectangle(corners(box), plain(isRead ? 'cell read' : 'cell'))),
    ...(area ? [L.rectangle(corners(area), plain('area'))] : []),
    ...(circle ? [L.circle(circle.at, { ...plain('area'), radius: circle.metres })] : []),
    L.polyline(trail.map(near), plain('trail')),
    ...marks.map(({ at, text, href, isMain }) => L
      .circleMarker(near(at), { className: isMain ? 'mark main' : 'mark', radius: 7, bubblingMouseEvents: false })
      // Leaflet would take a string as HTML.
      .bindTooltip(Object.assign(document.createElement('span'), { textContent: text }),
        { permanent: marks.length <= LABELS_MAX, direction: 'top', offset: [0, -4], opacity: 1 })
      .on('click', () => href && go(href))),
  ];
  const points = [...marks.map(({ at }) => at), ...trail].map(near);
  if (area) return { layers, bounds: corners(area) };
  if (circle) return { layers, bounds: L.latLng(circle.at).toBounds(2.1 * circle.metres) };
  return { layers, bounds: points.length > 0 ? L.latLngBounds(points) : undefined };
}

export class MapElement extends HTMLElement {
  /** @type {Sheet | undefined} */
  #sheet;

  /** @type {Scene | undefined} */
  #scene;

  /** @type {import('/console/lib/leaflet.js').LayerGroup | undefined} */
  #layers;

  #drawn = '';

  /** @type {string | undefined} */
  #subject;

  /** @param {Scene} scene */
  set scene(scene) {
    this.#scene = scene;
    (loading ??= loadLibrary().then(loadLand)).then(() => this.#draw(scene), () => {
      loading = undefined;
    });
  }

  /** The visible rectangle, as the `bbox` of a search; empty until the map is drawn. */
  get visible() {
    const view = this.#sheet?.getBounds();
    if (!view) return '';
    const [west, east] = view.getEast() - view.getWest() < 360 ? [view.getWest(), view.getEast()] : [-180, 180];
    return [west < -180 || west > 180 ? wrapped(west) : west, view.getSouth(),
      east < -180 || east > 180 ? wrapped(east) : east, view.getNorth()].map(rounded).join();
  }

  #open() {
    const sheet = L.map(this.appendChild(document.createElement('div')), {
      minZoom: 0.5, maxZoom: 19, zoomSnap: 0.25, zoomAnimation: false, scrollWheelZoom: false, doubleClickZoom: false,
      maxBounds: [[-90, -360], [90, 360]], renderer: L.svg({ padding: 0.5 }),
    });
    Object.assign(sheet.getContainer(), { role: 'application', ariaLabel: 'Map: arrow keys pan, plus and minus zoom' });
    sheet.attributionControl.setPrefix('Leaflet · Land: Natural Earth');
    L.control.scale({ imperial: false }).addTo(sheet);
    for (const add of [addLand, addGrid, addInset]) add(sheet);
    const pick = (/** @type {LatLng} */ { lat, lng }) => this.#scene?.onPick?.(
      [rounded(lat), rounded(wrapped(lng))], sheet.distance(sheet.getCenter(), [sheet.getCenter().lat,
        sheet.getBounds().getEast()]) * 2);
    // The wheel scrolls the page until the user has turned to the map.
    return sheet.on('focus', () => sheet.scrollWheelZoom.enable()).on('blur', () => sheet.scrollWheelZoom.disable())
      .on('click', ({ latlng }) => pick(latlng))
      .on('keydown', ({ originalEvent: { key, target } }) => {
        if (key === 'Enter' && target === sheet.getContainer()) pick(sheet.getCenter());
      })
      .fitBounds([[-50, -160], [70, 170]]);
  }

  /** @param {Scene} scene */
  #draw(scene) {
    const drawn = JSON.stringify(scene);
    if (!this.isConnected || drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#sheet ??= this.#open();
    const { layers, bounds } = layersOf(scene);
    if (bounds && scene.subject !== this.#subject) {
      this.#subject = scene.subject;
      // Marks leave room for their labels, and keep clear of the inset.
      this.#sheet.fitBounds(bounds, { animate: false, ...(!scene.area && !scene.circle
        && { maxZoom: STREET_ZOOM, paddingTopLeft: [80, 115], paddingBottomRight: [80, 45] }) });
    }
    this.#layers?.remove();
    this.#layers = L.layerGroup(layers).addTo(this.#sheet);
  }

  disconnectedCallback() {
    this.#sheet?.remove();
    [this.#sheet, this.#layers, this.#subject, this.#drawn] = [undefined, undefined, undefined, ''];
    this.replaceChildren();
  }
}

customElements.define('w-map', MapElement);

/** @param {string} label says in words what the map shows @param {Scene} scene */
export const map = (label, scene) => html`<w-map role="group" aria-label=${label} .scene=${scene}></w-map>`;

/** @param {{latitude: number, longitude: number}} place @returns {Point} */
export const pointOf = ({ latitude, longitude }) => [latitude, longitude];

/** @param {number} metres */
export const distance = (metres) => (metres < 1000 ? `${Math.round(metres)} m` : `${(metres / 1000).toFixed(1)} km`);

/** @param {Point} [at] @returns {import('./forms.js').Field[]} */
export const pointFields = (at) => [{ name: 'latitude', label: 'Latitude', type: 'number', value: at?.[0] },
  { name: 'longitude', label: 'Longitude', type: 'number', value: at?.[1] }];
