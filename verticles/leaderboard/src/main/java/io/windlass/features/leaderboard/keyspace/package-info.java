/** The rows of Redis keys beside leaderboards: hashes, and the times at which keys expire. */
package io.windlass.features.leaderboard.keyspace;
