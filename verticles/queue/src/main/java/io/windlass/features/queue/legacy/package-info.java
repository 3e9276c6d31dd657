/**
 * The polls of format 4, which read messages before they lease them, and keep the open ones in spans. They run during
 * an upgrade, and their events at replay. Nothing here runs for a lane that format 5 has polled.
 */
package io.windlass.features.queue.legacy;
