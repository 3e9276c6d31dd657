'use strict';

/* Draws queries of the metrics store: the one in the form, and the node's own history. */
const LINES_MAX = 20;
const POINTS = 240;
const AGAIN_SECONDS = 15;
const TONES = ['--blue', '--amber', '--green', '--red'];
const clock = (seconds, range) => new Date(seconds * 1000).toLocaleString('en', range > 86400
  ? { month: 'short', day: 'numeric', hour: '2-digit', hour12: false }
  : { hour: '2-digit', minute: '2-digit', hour12: false });
let shownRange = 900;

const timeChart = (canvas) => new Chart(canvas, {
  type: 'line',
  data: { datasets: [] },
  options: {
    animation: false, maintainAspectRatio: false, parsing: false,
    plugins: { legend: { labels: { color: colour('--quiet'), boxWidth: 24, boxHeight: 0 } } },
    scales: {
      x: { type: 'linear', grid: { display: false }, ticks: { color: colour('--quiet'),
        maxTicksLimit: 6, maxRotation: 0, callback: (seconds) => clock(seconds, shownRange) } },
      y: { grid: { color: colour('--line') },
        ticks: { color: colour('--quiet'), maxTicksLimit: 6 } },
    },
  },
});

const found = timeChart(byId('query-chart'));
const ownCharts = [...document.querySelectorAll('canvas[data-query]')].map(timeChart);

/* A series by its name and labels; a sum has neither. */
function nameOf({ __name__: name = '', ...labels }) {
  const all = Object.entries(labels).map(([label, value]) => `${label}="${value}"`).join(', ');
  return all ? `${name}{${all}}` : name || 'value';
}

/* Every fourth line has the same colour, so the dashes of the later ones are shorter. */
function line({ metric, values = [] }, index) {
  const tone = colour(TONES[index % TONES.length]);
  const round = Math.floor(index / TONES.length);
  return {
    label: nameOf(metric), borderColor: tone, backgroundColor: tone, borderWidth: 1.6,
    pointRadius: values.length === 1 ? 2.5 : 0, borderDash: round ? [12 / round, 4] : [],
    data: values.map(([x, y]) => ({ x, y: Number(y) })),
  };
}

/* Draws a query over the last seconds; returns the answer. $window covers at least one step. */
async function plot(target, query, seconds) {
  const end = Date.now() / 1000;
  const step = Math.max(1, Math.round(seconds / POINTS));
  const body = new URLSearchParams({
    query: query.replaceAll('$window', `${step + 60}s`), start: end - seconds, end, step,
  });
  const answer = await (await call('/api/v1/query_range', { method: 'POST', body })).json();
  shownRange = seconds;
  Object.assign(target.options.scales.x, { min: end - seconds, max: end });
  target.data.datasets = (answer.data?.result ?? []).slice(0, LINES_MAX).map(line);
  target.update('none');
  return answer;
}

async function ask() {
  const { query, range } = byId('ask').elements;
  const seconds = Number(range.value);
  const answer = await plot(found, query.value, seconds);
  const count = answer.data?.result.length ?? 0;
  const more = count > LINES_MAX ? `, ${LINES_MAX} of them drawn` : '';
  byId('series').textContent = answer.data ? `${text(count, 0)} series${more}`
    : answer.error ?? answer.detail;
  found.canvas.setAttribute('aria-label', `${count} series of ${query.value}`);
  for (const own of ownCharts) await plot(own, own.canvas.dataset.query, seconds);
}

const tryToAsk = () => ask().catch(() => { byId('series').textContent = 'connecting'; });
byId('ask').addEventListener('submit', (event) => {
  event.preventDefault();
  tryToAsk();
});
byId('ask').elements.range.addEventListener('change', tryToAsk);
/* The link of an alert names its query. */
const linked = new URLSearchParams(location.search).get('expr');
if (linked) byId('ask').elements.query.value = linked;
setInterval(tryToAsk, AGAIN_SECONDS * 1000);
tryToAsk();
