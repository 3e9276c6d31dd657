package io.windlass.edge.node.hosting;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tracks pending requests to a Raft member. Once it stops, they and all later requests complete
 * with false. Used on the partition's loop.
 */
final class OpenQuestions {
    private final Set<Question> open = new HashSet<>();
    private boolean hasEnded;

    /** Sends a request; {@code onDone} is called exactly once. */
    void ask(Consumer<Consumer<Boolean>> member, Consumer<Boolean> onDone) {
        if (hasEnded) {
            onDone.accept(false);
            return;
        }
        Question question = new Question(onDone);
        open.add(question);
        member.accept(question);
    }

    /** Fails all pending requests, because the member has stopped. */
    void end() {
        hasEnded = true;
        List.copyOf(open).forEach(question -> question.accept(false));
    }

    private final class Question implements Consumer<Boolean> {
        private final Consumer<Boolean> onDone;

        Question(Consumer<Boolean> onDone) {
            this.onDone = onDone;
        }

        @Override
        public void accept(Boolean answer) {
            if (open.remove(this)) {
                onDone.accept(answer);
            }
        }
    }
}
