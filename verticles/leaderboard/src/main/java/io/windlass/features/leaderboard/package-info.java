/**
 * Leaderboards with exact ranks that are always up to date.
 *
 * <pre>
 *   OpenLeaderboard, ReportScore --decide--> LeaderboardOpened, Scored --evolve--> rows
 *                                                                                   | committed
 *   top, a user's rank, neighbours  <-------- LeaderboardView: one rank tree for each board
 * </pre>
 *
 * <p>Scores are 64-bit integers that only servers report. Ranks
 * live in the view, which follows the committed rows and is rebuilt from them at startup. A
 * <em>place</em> is a zero-based index in score order; a <em>rank</em> starts at 1 and depends on
 * the tie rule. A <em>spread</em> leaderboard distributes its members over all partitions.
 *
 * <pre>
 *   api        HTTP endpoints, packed scores, live updates
 *   spread     reads over all partitions
 *   resp       the Redis commands
 *   keyrules   commands and events of hashes and expiries
 *   revocation the history of a score, and its rollback
 *   core       the state of a partition, with its commands and events
 *   archive    rows that leave memory for files
 *   ranking    the order of a season's members
 *   profile    names and metadata
 *   score      rows of scores
 *   season     rows and schedules of seasons
 *   board      rows and rules of leaderboards
 *   keyspace   rows of hashes and expiries
 * </pre>
 */
package io.windlass.features.leaderboard;
