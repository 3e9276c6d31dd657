/** The sections of the console, in the order of the sidebar. */
import { session } from './core/session.js';
import { alerts } from './systems/alerts.js';
import { cluster } from './systems/cluster.js';
import { friends } from './systems/friends.js';
import { keys } from './systems/keys.js';
import { leaderboards } from './systems/leaderboards.js';
import { metrics } from './systems/metrics.js';
import { hotels } from './systems/money/hotels.js';
import { payments } from './systems/money/payments.js';
import { wallet } from './systems/money/wallet.js';
import { people } from './systems/people.js';
import { places } from './systems/places.js';
import { queue } from './systems/queue.js';
import { webhooks } from './systems/webhooks.js';

/** @typedef {import('./core/router.js').Section} Section */

/** @type {Record<string, Section[]>} */
export const GROUPS = {
  Money: [wallet, payments, hotels],

  Apps: [leaderboards, friends, places],

  Data: [queue, metrics, alerts],

  Operations: [people, webhooks, keys, cluster],
};

export const SECTIONS = Object.values(GROUPS).flat();

/** Whether the node serves the system of a section. @param {Section} section */
export const isOn = (section) => GROUPS.Operations.includes(section) || section.system === ''
  || session.info.systems.includes(section.system === 'alerts' ? 'metrics' : section.system);
