/**
 * The HTTP endpoints of leaderboards, their live updates, the packed scores of the binary
 * protocol, and the export of all scores.
 */
package io.windlass.features.leaderboard.api;
