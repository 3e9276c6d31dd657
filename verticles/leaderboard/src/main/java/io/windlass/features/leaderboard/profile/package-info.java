/** The names of players and the metadata of their scores. */
package io.windlass.features.leaderboard.profile;
