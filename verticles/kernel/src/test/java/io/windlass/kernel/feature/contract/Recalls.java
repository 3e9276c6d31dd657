package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers repeated commands from the log of a run. */
record Recalls<S>(LiveRun<S> run) {
    /** Checks that a just decided command with an id is now recognized as a duplicate. */
    void assertOnce(Command<S> command, Answer answer) {
        Outcome<S> repeated = run.rules.apply(command).decide(run.decided(), run.next());
        if (!(repeated instanceof Outcome.Recalled<S> recalled)) {
            throw new AssertionError("an id was forgotten: " + command + " -> " + repeated);
        }
        long sequence = recalled.sequence();
        assertEquals(Optional.empty(), mismatch(command, sequence), "a command is not itself");
        assertEquals(JsonText.of(answer), JsonText.of(first(sequence)));
    }

    /** The answer to the first use of an id. */
    Answer first(long sequence) {
        LiveRun.Entry entry = run.log().get((int) sequence - 1);
        Answer answer = read(() -> run.event(entry).answer(run.decided(), entry.moment()));
        assertEquals(entry.answer(), JsonText.of(answer), "a replayed answer differs");
        return answer;
    }

    Optional<Answer> mismatch(Command<S> command, long sequence) {
        assertTrue(command instanceof IdempotentCommand<?>, "a command without an id was recalled");
        assertTrue(sequence >= 1 && sequence <= run.log().size(), "the first use is not in the log");
        LiveRun.Entry entry = run.log().get((int) sequence - 1);
        @SuppressWarnings("unchecked")
        IdempotentCommand<S> recalling = (IdempotentCommand<S>) run.rules.apply(command);
        return read(() -> recalling.mismatch(run.decided(), run.event(entry).asShown(), entry.moment()));
    }

    /** Checks that every repeated command gets its first answer. */
    void assertAll() {
        List<LiveRun.Entry> all = List.copyOf(run.log());
        for (LiveRun.Entry entry : all) {
            Command<S> command = run.event(entry).cause(run.decided());
            boolean hasBegun = entry.answer().startsWith("PENDING");
            if (command instanceof IdempotentCommand<?> && !hasBegun) {
                assertEquals(entry.answer(), JsonText.of(run.submit(command)));
            }
        }
        assertEquals(all.size(), run.log().size(), "an id has a second outcome");
    }

    private <T> T read(Supplier<T> reader) {
        return run.aged.read(run.tables().ageing().decided(), reader);
    }
}
