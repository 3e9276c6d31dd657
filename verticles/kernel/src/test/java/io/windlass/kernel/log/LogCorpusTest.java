package io.windlass.kernel.log;

import io.windlass.kernel.simulation.Corpus;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Runs the targets of {@link LogFuzz} on the saved inputs, without the fuzzer, which slows other
 * tests.
 */
class LogCorpusTest {
    private final LogFuzz fuzz = new LogFuzz();

    @Test
    void everyKeptFrameIsReadOrThereIsNone() {
        Corpus.of(LogFuzz.class, "aFrameIsReadOrThereIsNone").forEach(fuzz::aFrameIsReadOrThereIsNone);
    }

    @Test
    void everyKeptLogIsReadToItsEndOrNamedDamaged() throws IOException {
        for (byte[] bytes : Corpus.of(LogFuzz.class, "aLogIsReadToItsEndOrNamedDamaged")) {
            fuzz.aLogIsReadToItsEndOrNamedDamaged(bytes);
        }
    }
}
