package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardDocuments.Header;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The keys of pages of ranks: the season, then the sort key of the last member. */
public final class RankPages {
    static final Comparator<List<Long>> ORDER = Comparator.comparing(key -> key.toArray(Long[]::new), Arrays::compare);

    /** Partitions break the ties of a spread leaderboard, so a split changes their order. */
    static final Malformed OUTDATED = new Malformed(
            FieldType.INVALID_FIELD,
            "cursor",
            "cursor is from before a split of the partitions: begin with the first page");

    /** The place of the partition in a cursor. */
    private static final int TIE = 3;

    private RankPages() {}

    /** Whether a cursor of a spread leaderboard can go on after so many splits. */
    static boolean isOf(int generation, NumberKey cursor) {
        return generation == 0
                || cursor.numbers().size() <= TIE
                || cursor.numbers().get(TIE) / Lineage.PARTITIONS_MAX == generation;
    }

    /** The place in one partition at which a page begins. */
    public static int start(Leaderboards state, Leaderboard board, int partition, NumberKey cursor) {
        if (cursor.isOffset()) {
            return cursor.offset();
        }
        List<Long> last = cursor.numbers().subList(1, cursor.numbers().size());
        // The cursors of ranges that 0.4.0 made have another last number, which breaks no tie.
        int compared = board.isRanged() || board.isTwin() ? TIE + 1 : TIE + 2;
        int low = 0;
        int high = state.standings(board).size(board);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ORDER.compare(
                            state.standings(board)
                                    .sortKey(board, partition, middle)
                                    .subList(0, compared),
                            last)
                    <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The cursor of the page that begins at the place {@code next}, if there is one. */
    public static Optional<String> next(Request request, Header header, int next, Supplier<List<Long>> last) {
        return next < header.total() ? Optional.of(cursor(request, header, next, last)) : Optional.empty();
    }

    /** The cursor of a page that is known to exist. */
    public static String cursor(Request request, Header header, long next, Supplier<List<Long>> last) {
        return LeaderboardFields.usesOffsets(request)
                ? Long.toString(next)
                : NumberKey.text(Stream.concat(Stream.of((long) header.season()), last.get().stream())
                        .toList());
    }

    /** The sort key in an external engine: the score, then the bytes of the user id. */
    public static List<Long> sortKey(SortedSets.Member member) {
        long[] name =
                BitSet.valueOf(member.name().getBytes(StandardCharsets.UTF_8)).toLongArray();
        return LongStream.concat(LongStream.of(member.score()), LongStream.of(name))
                .boxed()
                .toList();
    }

    /** The member whose {@link #sortKey} is in a cursor, if any. */
    public static Optional<SortedSets.Member> lastMember(NumberKey cursor) {
        long[] words =
                cursor.numbers().stream().skip(2).mapToLong(Long::longValue).toArray();
        String name = new String(BitSet.valueOf(words).toByteArray(), StandardCharsets.UTF_8);
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(new SortedSets.Member(name, cursor.numbers().get(1)));
    }
}
