package io.windlass.edge.resp;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.NumberWriter;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Merges the answers to the parts of a split request into the sum of their numbers, or the first
 * refusal. Answers without numbers are all alike, and the last one stands for them. Used on one
 * event loop.
 */
final class JoinedReplies {
    /** The number of parts of each request, the oldest first. */
    private final ArrayDeque<Integer> expected = new ArrayDeque<>();

    private int taken;
    private long sum;
    private boolean hasNumbers;
    private Optional<Answer> refusal = Optional.empty();

    /** Registers a request that is split into {@code parts} parts. */
    void expect(int parts) {
        expected.add(parts);
    }

    /** Adds a part's answer; returns the merged answer after the last part. */
    Optional<Answer> add(Answer answer) {
        if (expected.element() == 1) {
            expected.remove();
            return Optional.of(answer);
        }
        if (answer instanceof Answer.Accepted accepted) {
            NumberWriter adder = (name, value) -> {
                sum += value;
                hasNumbers = true;
            };
            accepted.document().write(adder);
        } else if (refusal.isEmpty()) {
            refusal = Optional.of(answer);
        }
        taken++;
        return taken < expected.element() ? Optional.empty() : Optional.of(finish(answer));
    }

    private Answer finish(Answer last) {
        long total = sum;
        Answer whole = refusal.orElse(hasNumbers ? Answer.done(out -> out.number("count", total)) : last);
        expected.remove();
        taken = 0;
        sum = 0;
        hasNumbers = false;
        refusal = Optional.empty();
        return whole;
    }
}
