/** The one live connection of a tab. The node pushes its counters on it once a second. */

const KEPT = 120;
const RETRY_MILLIS = 2000;

/** The newest messages of the node, oldest first, each with its time `at`. @type {import('./api.js').Json[]} */
export const ticks = [];

export const live = { isOpen: false };

/** @param {() => void} onChange called after each message, and when the connection is lost */
export function connect(onChange) {
  const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/v1/console/live`);
  socket.onopen = () => {
    // A node that has restarted counts from 0 again.
    ticks.length = 0;
  };
  socket.onmessage = (message) => {
    const tick = { ...JSON.parse(message.data), at: Date.now() };
    live.isOpen = true;
    // Over the short time after a late message, a few events would look like a peak.
    if (tick.nanos - ticks.at(-1)?.nanos < 5e8) return;
    if (ticks.push(tick) > KEPT) ticks.shift();
    onChange();
  };
  socket.onclose = () => {
    live.isOpen = false;
    onChange();
    setTimeout(connect, RETRY_MILLIS, onChange);
  };
}

/**
 * One point for each pair of neighbouring messages.
 * @param {(before: import('./api.js').Json, now: import('./api.js').Json, seconds: number) => number} value
 * @returns {[number, number][]} times and values
 */
export const between = (value) => ticks.slice(1).map(
  (now, i) => [now.at, value(ticks[i], now, (now.nanos - ticks[i].nanos) / 1e9)]);
