/** The commands and events that change hashes, and that expire, rename and replace Redis keys. */
package io.windlass.features.leaderboard.keyrules;
