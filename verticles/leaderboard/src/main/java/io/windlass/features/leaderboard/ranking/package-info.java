/** The order of the members of one season, and the ranks of ties. */
package io.windlass.features.leaderboard.ranking;
