/**
 * The commands and events of the polls of format 4, which read messages before they leased them, and kept the open
 * ones in spans. They replay old logs. Nothing here runs for a lane that format 5 has polled.
 */
package io.windlass.features.queue.legacy;
