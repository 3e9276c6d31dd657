/** The rows of seasons, and the schedules that end them. */
package io.windlass.features.leaderboard.season;
