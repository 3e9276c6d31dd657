/**
 * The HTTP endpoints of leaderboards, their live updates, and the packed scores of the binary
 * protocol.
 */
package io.windlass.features.leaderboard.api;
