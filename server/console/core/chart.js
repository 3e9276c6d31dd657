/** Lines over time. */
import { html } from './ui.js';

/**
 * @typedef {{label: string, points: [number, number][]}} Series times in ms since 1970; NaN is a gap
 * @typedef {{series: Series[], stepped?: boolean, fromZero?: boolean, until?: number}} Lines
 *   With `until`, the axis goes on to that time.
 */

const COLOURS = ['#3b74f0', '#d9822b', '#1fa37a', '#b455d6', '#dd4f68', '#1c9fbd', '#8c9a1e', '#7d879c'];
const DAY_MILLIS = 86_400_000;
const LEGEND_MAX = 8;

/** A point without a neighbour is drawn as a dot. */
const dots = (/** @type {{dataset: {data: {y: number}[]}, dataIndex: number}} */ { dataset, dataIndex }) => (
  [-1, 1].some((step) => Number.isFinite(dataset.data[dataIndex + step]?.y)) ? 0 : 3);

/** @param {Lines} lines @returns {import('./api.js').Json} the configuration of Chart.js */
function configuration({ series, stepped = false, fromZero = true, until }) {
  const style = getComputedStyle(document.documentElement);
  const [color, line] = ['--quiet', '--line'].map((name) => style.getPropertyValue(name));
  const ends = series.flatMap(({ points }) => (points.length ? [points[0][0], points[points.length - 1][0]] : []));
  const span = (until ?? Math.max(...ends)) - Math.min(...ends);
  const stamp = (/** @type {number} */ at) => new Date(at).toLocaleString('sv');
  const tick = (/** @type {number} */ at) => stamp(at)
    .slice(span > DAY_MILLIS && !until ? 5 : 11, span > 1_200_000 ? 16 : 19);
  const datasets = series.map(({ label, points }, i) => ({
    label, stepped, data: points.map(([x, y]) => ({ x, y })), borderWidth: 2, pointRadius: dots,
    borderColor: COLOURS[i % COLOURS.length], backgroundColor: `${COLOURS[i % COLOURS.length]}22`,
    fill: series.length === 1,
  }));
  const title = (/** @type {{parsed: {x: number}}[]} */ [item]) => stamp(item.parsed.x);
  return {
    data: { datasets },
    options: {
      animation: false, maintainAspectRatio: false, locale: 'en', interaction: { mode: 'nearest', intersect: false },
      plugins: {
        legend: { display: series.length > 1 && series.length <= LEGEND_MAX, position: 'bottom',
          labels: { color, boxWidth: 16, boxHeight: 1 } },
        tooltip: { callbacks: { title } },
      },
      scales: {
        x: { type: 'linear', bounds: 'data', grid: { display: false }, display: ends.length > 0, max: until,
          ticks: { color, count: span < 5000 ? 2 : 5, maxRotation: 0, callback: tick } },
        y: { beginAtZero: fromZero, grid: { color: line },
          ticks: { color, maxTicksLimit: 6,
            ...until && { format: { notation: 'compact', maximumSignificantDigits: 3 } } } },
      },
    },
  };
}

customElements.define('w-chart', class extends HTMLElement {
  /** @type {import('/console/lib/chart.js').Chart | undefined} */
  #chart;

  /** @param {Lines} lines */
  set lines(lines) {
    // The library is a script that defines a global.
    import('/console/lib/chart.js').then(() => {
      if (!this.isConnected) return;
      /** @type {typeof import('/console/lib/chart.js').Chart} */
      const Chart = Reflect.get(globalThis, 'Chart');
      this.#chart ??= new Chart(this.appendChild(document.createElement('canvas')),
        { type: 'line', data: { datasets: [] } });
      const { data, options } = configuration(lines);
      const hidden = this.#chart.data.datasets.filter((_, i) => !this.#chart?.isDatasetVisible(i));
      for (const set of data.datasets) set.hidden = hidden.some(({ label }) => label === set.label);
      Object.assign(this.#chart, { data, options }).update('none');
    });
  }

  disconnectedCallback() {
    this.#chart?.destroy();
    this.#chart = undefined;
    this.replaceChildren();
  }
});

/** @param {string} label says in words what the picture shows @param {Lines} lines */
export const chart = (label, lines) => html`<w-chart role="img" aria-label=${label} .lines=${lines}></w-chart>`;
