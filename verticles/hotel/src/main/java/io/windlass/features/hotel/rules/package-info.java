/** The commands and events of hotels and drafts. Those that move money serve old logs and upgrades only. */
package io.windlass.features.hotel.rules;
