package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the logs one after the other, then answers.
 *
 * @param reader keeps what it finds in the rows of a log
 * @param result makes the answer of that
 */
record EachLog(Consumer<Topics> reader, Supplier<Answer> result) implements Verb.Gathering<Topics> {
    @Override
    public Question<Topics> question(int index) {
        return (committed, now) -> {
            reader.accept(committed);
            return new Finding.Found<>(Logs.DONE);
        };
    }

    @Override
    public Optional<Answer> answer() {
        return Optional.of(result.get());
    }
}
