package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.ExtendedDocument;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An answer with its log positions. Immutable, so it may cross threads.
 *
 * @param answer what to tell the client
 * @param positions the newest position of each partition that the answer depends on; none if no
 *     partition was asked
 * @param replayed true if the command had been decided before under the same id
 */
public record Reply(Answer answer, List<Position> positions, boolean replayed) {
    /** A reply that no partition made. */
    public static Reply of(Answer answer) {
        return new Reply(answer, List.of(), false);
    }

    /** A reply that depends on a moment of one partition. */
    public static Reply at(Answer answer, Moment moment) {
        return new Reply(answer, List.of(Position.of(moment)), false);
    }

    /** Whether the request succeeded. */
    public boolean isAccepted() {
        return answer instanceof Answer.Accepted;
    }

    /** The positions as clients see them, separated by commas; empty if there is none. */
    public String position() {
        return positions.size() == 1
                ? positions.get(0).toString()
                : positions.stream().map(Position::toString).collect(Collectors.joining(","));
    }

    /** Whether this reply was replayed, and a plan has extended it to {@code last}. */
    public boolean isReplayedIn(Answer last) {
        return replayed && last instanceof Answer.Accepted accepted && accepted.document() instanceof ExtendedDocument;
    }

    /** Whether a partition has refused the request because it splits; its children take it. */
    public boolean awaitsSplit() {
        return Unavailable.SPLITTING.equals(answer());
    }

    /** The reply to an item that has an explicit answer. */
    public static Reply ofItem(ItemOutcomes outcomes, int item) {
        List<Position> positions = outcomes.partition(item) == 0
                ? List.of()
                : List.of(new Position(outcomes.partition(item), outcomes.sequence(item)));
        return new Reply(outcomes.answer(item).orElseThrow(), positions, outcomes.isReplayed(item));
    }
}
