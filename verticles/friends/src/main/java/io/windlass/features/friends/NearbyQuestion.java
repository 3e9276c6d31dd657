package io.windlass.features.friends;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.SharedMessage;
import java.util.function.Consumer;

/**
 * Answers a one-shot nearby query with the initial snapshot of a temporary session. Used on the
 * desk's event loop.
 */
final class NearbyQuestion implements LiveClient {
    private static final Answer LATE =
            new Unavailable(Unavailable.Reason.NO_LEADER, "a partition has no leader: retry later");

    private final long endNanos;
    private final Consumer<Answer> onAnswer;
    private boolean isAnswered;

    /**
     * Creates a pending query.
     *
     * @param endNanos the deadline
     */
    NearbyQuestion(long endNanos, Consumer<Answer> onAnswer) {
        this.endNanos = endNanos;
        this.onAnswer = onAnswer;
    }

    /** Whether the query is answered. Fails it first if the deadline has passed. */
    boolean isOver(long nowNanos) {
        if (nowNanos >= endNanos) {
            answer(LATE);
        }
        return isAnswered;
    }

    /** Rejects the query because the user's location is unknown. */
    void unknown() {
        answer(Answer.rejected(FriendsRejection.LOCATION_UNKNOWN));
    }

    @Override
    public boolean isReady() {
        return !isAnswered;
    }

    @Override
    public void send(Document message) {
        if (message instanceof FriendMessages.Snapshot snapshot) {
            answer(Answer.done(out -> out.list("friends", snapshot.friends())));
        }
    }

    @Override
    public void send(SharedMessage message, String name, long tenths) {}

    @Override
    public void flush() {}

    private void answer(Answer answer) {
        if (!isAnswered) {
            isAnswered = true;
            onAnswer.accept(answer);
        }
    }
}
