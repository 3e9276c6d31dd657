package io.windlass.features.leaderboard.board;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.SampledRow;
import java.util.Optional;

/**
 * The row of a leaderboard.
 *
 * <pre>
 *   0 number   1 tenant 32 | flags 8 | ranked by 8 | operator 8 | tie 8   2 opened at nanos
 *   3 id reference   4 season   5 season ends at nanos   6 reset reference
 *   7 revoked at sequence
 * </pre>
 *
 * @param number its number within the partition, from 1
 * @param tenant the owning tenant
 * @param rules the scoring and ranking rules
 * @param openedAtNanos when it was opened
 * @param idReference its id in the byte store
 * @param season the number of the current season
 * @param endsAtNanos when that season ends, or {@link #NEVER}
 * @param resetReference its cron expression in the byte store, or 0
 * @param revokedAt the sequence of the latest revocation, or 0
 * @param flags {@link #ASCENDING} and others, which only format 3 sets
 */
public record Leaderboard(
        long number,
        int tenant,
        Rules rules,
        long openedAtNanos,
        long idReference,
        long season,
        long endsAtNanos,
        long resetReference,
        long revokedAt,
        int flags) {
    /** The end time of an open-ended season. */
    public static final long NEVER = 0;

    /** The word of the row that holds its season. */
    public static final int SEASON = 4;

    /** The word of the row that holds its rules and flags. */
    public static final int RULES = 1;

    /** The lowest score wins. */
    public static final int ASCENDING = 1;

    /** The row stays until all others of the leaderboard are freed. */
    public static final int DELETED = 2;

    /** A deleted leaderboard may have had the same id. */
    public static final int RECREATED = 4;

    /** It was deleted only because it was an empty Redis key, so a write over HTTP opens it again. Since format 5. */
    public static final int DROPPED = 8;

    /** Scores are copied to the partitions of their ranges. Since format 4. */
    public static final int RANGED = 16;

    /** The Redis port opened it, and no report or setting has reached it. Since format 5. */
    public static final int REDIS_ONLY = 32;

    /** Only the flags of a freed name have this. */
    public static final int WAS_SPREAD = 128;

    /** Marks the result of {@link #twin}; never stored. */
    private static final int TWIN = 256;

    /** It was opened with the right to operate, and not by its first score. Format 4 sets this. */
    private static final int CLAIMED = 64;

    public static final RowType<Leaderboard> ROWS = new Layout();

    /**
     * The options chosen when a leaderboard is opened.
     *
     * @param operator how a report is applied to the score
     * @param tie how equal scores are ranked
     * @param by where ranks are computed
     */
    public record Rules(Operator operator, Tie tie, RankedBy by) {
        /** The default rules. */
        public static final Rules USUAL = new Rules(Operator.INCR, Tie.FIRST, RankedBy.PARTITION);

        /** Whether members are distributed over all partitions by user id. */
        public boolean isSpread() {
            return by == RankedBy.ALL_PARTITIONS || by == RankedBy.WHOLE_IDS;
        }

        /** Whether a single partition stores and ranks all members. */
        public boolean isRankedHere() {
            return by == RankedBy.PARTITION;
        }

        /** Whether an external engine computes the ranks. */
        public boolean isOutside() {
            return by == RankedBy.ENGINE;
        }
    }

    /** Returns a copy with the given season and end time. */
    public Leaderboard in(long otherSeason, long otherEndNanos) {
        return new Leaderboard(
                number,
                tenant,
                rules,
                openedAtNanos,
                idReference,
                otherSeason,
                otherEndNanos,
                resetReference,
                revokedAt,
                flags);
    }

    /** Returns a copy with other rules. */
    public Leaderboard with(Rules others) {
        return new Leaderboard(
                number,
                tenant,
                others,
                openedAtNanos,
                idReference,
                season,
                endsAtNanos,
                resetReference,
                revokedAt,
                flags);
    }

    /** Returns a copy whose latest revocation is at {@code sequence}. */
    public Leaderboard revoked(long sequence) {
        return new Leaderboard(
                number,
                tenant,
                rules,
                openedAtNanos,
                idReference,
                season,
                endsAtNanos,
                resetReference,
                sequence,
                flags);
    }

    /** Returns a copy with another schedule. */
    public Leaderboard resetting(long reference, long endNanos) {
        return new Leaderboard(
                number, tenant, rules, openedAtNanos, idReference, season, endNanos, reference, revokedAt, flags);
    }

    /** Returns a deleted copy, whose season never ends. */
    public Leaderboard deleted() {
        return new Leaderboard(
                number,
                tenant,
                rules,
                openedAtNanos,
                idReference,
                season,
                NEVER,
                resetReference,
                revokedAt,
                flags | DELETED);
    }

    /** Whether the lowest score wins. */
    public boolean isAscending() {
        return (flags & ASCENDING) != 0;
    }

    /** The partition of a member, if the leaderboard is spread. */
    public Route home(String user) {
        return rules.by.home(tenant, user);
    }

    public boolean hashesWholeIds() {
        return rules.by == RankedBy.WHOLE_IDS;
    }

    public boolean isRanged() {
        return (flags & RANGED) != 0;
    }

    /** The view of a {@link #RANGED} season whose members are the copies that this partition has. */
    public Leaderboard twin() {
        return new Leaderboard(
                number, tenant, rules, openedAtNanos, idReference, season - 1, NEVER, 0, 0, (flags & ~RANGED) | TWIN);
    }

    /** The key of a member's name: one for all seasons, except that each copy has its own. */
    public Id128 nameKey(Id128 member) {
        return (flags & TWIN) == 0 ? member(member, season) : member;
    }

    public Leaderboard claimed() {
        return flagged(CLAIMED);
    }

    /** Returns a copy with one more flag. */
    public Leaderboard flagged(int flag) {
        return withFlags(flags | flag);
    }

    public Leaderboard without(int flag) {
        return withFlags(flags & ~flag);
    }

    public boolean isRedisOnly() {
        return (flags & REDIS_ONLY) != 0;
    }

    private Leaderboard withFlags(int others) {
        return new Leaderboard(
                number,
                tenant,
                rules,
                openedAtNanos,
                idReference,
                season,
                endsAtNanos,
                resetReference,
                revokedAt,
                others);
    }

    public boolean isClaimed() {
        return (flags & CLAIMED) != 0;
    }

    /** See {@link #twin}. */
    public boolean isTwin() {
        return (flags & TWIN) != 0;
    }

    public boolean isDeleted() {
        return (flags & DELETED) != 0;
    }

    /** Extracts the flags from the {@link #RULES} word. */
    public static int flags(long word) {
        return (int) word >>> FLAGS_SHIFT;
    }

    /** The scope of a player's event ids: all seasons, but no earlier leaderboard with this id. */
    public static Id128 eventScope(Id128 player, long number, int flags) {
        return (flags & RECREATED) == 0 ? player : member(player, number);
    }

    /** The number of the season in which a player has the key {@code member}. */
    public static long seasonOf(Player player, Id128 member) {
        return Hashes.unmix(player.member().high() ^ member.high());
    }

    /** The key of a player in the season. */
    public Id128 member(Player player) {
        return member(player.member(), season);
    }

    /** Mixes {@code season} into a player's key. Applying it twice restores the original key. */
    public static Id128 member(Id128 player, long season) {
        return new Id128(player.high() ^ Hashes.mix(season), player.low());
    }

    /**
     * Finds rows, and decodes one only if its words differ from those found last: consecutive scores are often for the
     * same leaderboard. Used on the partition's loop.
     */
    public static final class Finder {
        private final Rows<NamedRow> names;
        private final Rows<Leaderboard> rows;
        private final RowCursor cursor = new RowCursor(ROWS);
        private final long[] words = new long[ROWS.words()];
        private Optional<Leaderboard> last = Optional.empty();
        private Key key = Key.of(0);

        public Finder(Rows<NamedRow> names, Rows<Leaderboard> rows) {
            this.names = names;
            this.rows = rows;
        }

        /** The number of the first leaderboard that had this name, or 0. */
        public long firstNumber(Id128 name) {
            if (key.first() != name.high() || key.second() != name.low()) {
                key = Key.of(name);
            }
            return names.word(key, NamedRow.HANDLE, 0);
        }

        public Optional<Leaderboard> find(long number) {
            if (!rows.seek(number, cursor)) {
                return Optional.empty();
            }
            boolean isSame = true;
            for (int i = 0; i < words.length; i++) {
                isSame &= words[i] == cursor.word(i);
                words[i] = cursor.word(i);
            }
            if (!isSame) {
                last = Optional.of(ROWS.read(words, 0));
            }
            return last;
        }
    }

    private static final int BY_SHIFT = 16;
    private static final int FLAGS_SHIFT = 24;

    private static final class Layout implements RowType<Leaderboard> {
        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public String name() {
            return "leaderboards";
        }

        @Override
        public SampledRow sampled(Leaderboard row, ByteStore texts) {
            return new SampledRow(row, texts.get(row.idReference).length);
        }

        @Override
        public int words() {
            return 8;
        }

        @Override
        public void write(Leaderboard row, long[] words, int at) {
            words[at] = row.number;
            words[at + 1] = Integer.toUnsignedLong(row.tenant) << 32
                    | (long) row.flags << FLAGS_SHIFT
                    | (long) row.rules.by.code() << BY_SHIFT
                    | row.rules.operator.code() << 8
                    | row.rules.tie.code();
            words[at + 2] = row.openedAtNanos;
            words[at + 3] = row.idReference;
            words[at + SEASON] = row.season;
            words[at + 5] = row.endsAtNanos;
            words[at + 6] = row.resetReference;
            words[at + 7] = row.revokedAt;
        }

        @Override
        public Leaderboard read(long[] words, int at) {
            long packed = words[at + 1];
            Rules rules = new Rules(
                    Operator.CODES.get((int) packed >>> 8 & 0xFF),
                    Tie.CODES.get((int) packed & 0xFF),
                    RankedBy.CODES.get((int) packed >>> BY_SHIFT & 0xFF));
            return new Leaderboard(
                    words[at],
                    (int) (packed >>> 32),
                    rules,
                    words[at + 2],
                    words[at + 3],
                    words[at + SEASON],
                    words[at + 5],
                    words[at + 6],
                    words[at + 7],
                    flags(packed));
        }
    }
}
