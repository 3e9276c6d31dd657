/** The hidden sorted sets in which large unions are built in steps. */
package io.windlass.features.leaderboard.staging;
