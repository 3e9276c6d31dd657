/** A map that pans and zooms. Without tiles it draws the land from a file of the node, and a grid of degrees. */
import { messageOf } from './api.js';
import { go } from './router.js';
import { session } from './session.js';
import { html, number, toast } from './ui.js';

/**
 * @typedef {import('/console/lib/leaflet.js').Map} Sheet
 * @typedef {import('/console/lib/leaflet.js').LatLng} LatLng
 * @typedef {[number, number]} Point latitude and longitude
 * @typedef {[number, number, number, number]} Box west, south, east and north
 * @typedef {{at: Point, text: string, href?: string, isMain?: boolean, count?: number}} Mark
 *   One with a count above 1 stands for that many.
 * @typedef {object} Scene
 * @property {string} subject the map moves to what it shows when this changes, and otherwise stays
 * @property {Mark[]} marks
 * @property {{total: number, markOf: (box: Box) => Promise<Mark | undefined>}} [crowd] reads what is too much for
 *   `marks`, which then give only its extent
 * @property {{at: Point, metres: number}} [circle]
 * @property {Box} [area]
 * @property {{box: Box, isRead: boolean}[]} [cells] of an index
 * @property {Point[]} [trail]
 * @property {(at: Point, metres: number) => void} [onPick] gets a click, or the centre on Enter, and the map's width
 */

const LABELS_MAX = 12;
const STREET_ZOOM = 16;
const INSET_ZOOM = 3;
const ZOOM_MAX = 19;
const CLUSTER_PIXELS = 80;
const CLUSTER_RADIUS = 20;

/** The least difference between two coordinates of the node. */
const DEGREE_STEP = 1e-7;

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

/** @param {Sheet} sheet */
function addTiles(sheet) {
  const { url, attribution } = session.info.map_tiles;
  // Leaflet would take the attribution as HTML.
  const credit = attribution.replace(/[&<]/g, (/** @type {string} */ sign) => `&#${sign.charCodeAt(0)};`);
  L.tileLayer(url, { maxZoom: ZOOM_MAX, attribution: credit }).addTo(sheet);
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
  ];
  const points = [...marks.map(({ at }) => at), ...trail].map(near);
  if (area) return { layers, bounds: corners(area) };
  if (circle) return { layers, bounds: L.latLng(circle.at).toBounds(2.1 * circle.metres) };
  return { layers, bounds: points.length > 0 ? L.latLngBounds(points) : undefined };
}

/**
 * The squares in view of a grid over the world, each of which gets at most one marker. They stay while the map pans.
 * @param {Sheet} sheet @returns {Box[]} without common points
 */
function squaresOf(sheet) {
  const across = Math.round(256 * 2 ** sheet.getZoom() / CLUSTER_PIXELS);
  const zoom = Math.log2(across * CLUSTER_PIXELS / 256);
  const view = sheet.getBounds();
  const [from, to] = [view.getNorthWest(), view.getSouthEast()].map(
    (corner) => sheet.project(corner, zoom).divideBy(CLUSTER_PIXELS).floor());
  const exact = (/** @type {number} */ degrees) => Number(degrees.toFixed(7));
  const lng = (/** @type {number} */ x) => exact(x * 360 / across - 180);
  const lat = (/** @type {number} */ y) => exact(sheet.unproject([0, y * CLUSTER_PIXELS], zoom).lat);
  /** @type {Box[]} */
  const boxes = [];
  for (let y = Math.max(0, from.y); y <= Math.min(across - 1, to.y); y++) {
    for (let column = from.x; column <= Math.min(from.x + across - 1, to.x); column++) {
      const x = (column % across + across) % across;
      boxes.push([lng(x), y === across - 1 ? -90 : lat(y + 1),
        x === across - 1 ? 180 : exact(lng(x + 1) - DEGREE_STEP), y === 0 ? 90 : exact(lat(y) - DEGREE_STEP)]);
    }
  }
  return boxes;
}

/** @param {Mark[]} marks @param {Box} box @returns {Mark | undefined} */
function markIn(marks, [west, south, east, north]) {
  const inside = marks.filter(({ at: [lat, lng] }) => lat >= south && lat <= north && lng >= west && lng <= east);
  return inside[0] && { ...inside[0], count: inside.length };
}

/** @param {Sheet} sheet @param {Scene} scene @param {Mark} mark @param {Box} [box] its square among clusters */
function markerOf(sheet, scene, { at, text, href, isMain, count = 1 }, box) {
  const near = (/** @type {number} */ lat, /** @type {number} */ lng) => (
    L.latLng(lat, wrapped(lng, sheet.getCenter().lng)));
  if (count === 1 || !box) {
    return L
      .circleMarker(near(...at), { className: isMain ? 'mark main' : 'mark', radius: 7, bubblingMouseEvents: false })
      // Leaflet would take a string as HTML.
      .bindTooltip(Object.assign(document.createElement('span'), { textContent: text }),
        { permanent: !box, direction: 'top', offset: [0, -4], opacity: 1 })
      .on('click', () => href && go(href));
  }
  // It keeps inside its square, and so clear of its neighbours.
  const inside = (/** @type {number} */ value, /** @type {number} */ low, /** @type {number} */ high) => {
    const margin = (high - low) * CLUSTER_RADIUS / CLUSTER_PIXELS;
    return Math.max(low + margin, Math.min(high - margin, value));
  };
  const icon = L.divIcon({ className: 'cluster', iconSize: L.point(2, 2).multiplyBy(CLUSTER_RADIUS),
    html: count.toLocaleString('en', { notation: 'compact' }) });
  const open = () => (sheet.getZoom() < ZOOM_MAX ? sheet.setView(near(...at), sheet.getZoom() + 2)
    : scene.onPick?.(at, CLUSTER_RADIUS));
  return L.marker(near(inside(at[0], box[1], box[3]), inside(at[1], box[0], box[2])),
    { icon, title: `${number(count)} here`, autoPanOnFocus: false })
    .on('click', open).on('keypress', ({ originalEvent }) => originalEvent.key === 'Enter' && open());
}

export class MapElement extends HTMLElement {
  /** @type {Sheet | undefined} */
  #sheet;

  /** @type {Scene | undefined} */
  #scene;

  /** @type {import('/console/lib/leaflet.js').LayerGroup | undefined} */
  #layers;

  /** @type {import('/console/lib/leaflet.js').LayerGroup | undefined} */
  #markers;

  /** The marks that were read for the squares in view. @type {Map<string, Promise<Mark | undefined>>} */
  #squares = new Map();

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
      minZoom: 0.5, maxZoom: ZOOM_MAX, zoomSnap: 0.25, zoomAnimation: false, scrollWheelZoom: false,
      doubleClickZoom: false, maxBounds: [[-90, -360], [90, 360]], renderer: L.svg({ padding: 0.5 }),
    });
    Object.assign(sheet.getContainer(), { role: 'application', ariaLabel: 'Map: arrow keys pan, plus and minus zoom' });
    sheet.attributionControl.setPrefix('Leaflet · Land: Natural Earth');
    L.control.scale({ imperial: false }).addTo(sheet);
    for (const add of [...session.info.map_tiles ? [addTiles] : [addLand, addGrid], addInset]) add(sheet);
    const pick = (/** @type {LatLng} */ { lat, lng }) => this.#scene?.onPick?.(
      [rounded(lat), rounded(wrapped(lng))], sheet.distance(sheet.getCenter(), [sheet.getCenter().lat,
        sheet.getBounds().getEast()]) * 2);
    // The wheel scrolls the page until the user has turned to the map.
    return sheet.on('focus', () => sheet.scrollWheelZoom.enable()).on('blur', () => sheet.scrollWheelZoom.disable())
      .on('click', ({ latlng }) => pick(latlng))
      .on('keydown', ({ originalEvent: { key, target } }) => {
        if (key === 'Enter' && target === sheet.getContainer()) pick(sheet.getCenter());
      })
      .fitBounds([[-50, -160], [70, 170]]).on('moveend', () => this.#mark());
  }

  /** Draws the marks in view. Beyond a few, those that share a square become one. */
  async #mark() {
    const [sheet, scene] = [this.#sheet, this.#scene];
    if (!sheet || !scene) return;
    const boxes = scene.crowd || scene.marks.length > LABELS_MAX ? squaresOf(sheet) : undefined;
    const squares = new Map(boxes?.map((box) => [box.join(), this.#squares.get(box.join())
      ?? scene.crowd?.markOf(box) ?? Promise.resolve(markIn(scene.marks, box))]));
    this.#squares = squares;
    const marks = !boxes ? scene.marks : await Promise.all(squares.values()).catch((error) => {
      squares.clear();
      this.#drawn = '';
      toast(`The map cannot be filled: ${messageOf(error)}`, 'warn');
      return [];
    });
    if (this.#squares !== squares || this.#sheet !== sheet) return;
    this.#markers?.remove();
    this.#markers = L.layerGroup(
      marks.flatMap((mark, i) => (mark ? [markerOf(sheet, scene, mark, boxes?.[i])] : []))).addTo(sheet);
  }

  /** @param {Scene} scene */
  #draw(scene) {
    const drawn = JSON.stringify(scene);
    if (!this.isConnected || drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#squares = new Map();
    this.#sheet ??= this.#open();
    const { layers, bounds } = layersOf(scene);
    if (bounds && scene.subject !== this.#subject) {
      this.#subject = scene.subject;
      // Marks leave room for their labels, and keep clear of the inset.
      /** @type {import('/console/lib/leaflet.js').FitBoundsOptions} */
      const room = scene.crowd ? { padding: [30, 30] } : { paddingTopLeft: [80, 115], paddingBottomRight: [80, 45] };
      this.#sheet.fitBounds(bounds,
        { animate: false, ...(!scene.area && !scene.circle && { maxZoom: STREET_ZOOM, ...room }) });
    }
    this.#layers?.remove();
    this.#layers = L.layerGroup(layers).addTo(this.#sheet);
    this.#mark();
  }

  disconnectedCallback() {
    // Leaflet fires this event some time after a resize, also on a map that is gone.
    this.#sheet?.off('moveend').remove();
    this.#sheet = this.#layers = this.#markers = this.#subject = undefined;
    this.#drawn = '';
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
