package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.server.restart.Letters.Bug;
import io.windlass.server.restart.Letters.Letter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A long-polling question is asked again when there are new events, and times out otherwise. */
class AwaitedNewsTest {
    private static final long WAIT_NANOS = 1_000_000_000L;
    private static final Answer LATE = new Malformed("late", "", "");
    private static final Answer NEWS = new Malformed("news", "", "");

    private final Office office = new Office();
    private final List<Runnable> waiting = new ArrayList<>();

    @Test
    void newsBringTheAnswer() {
        office.send(new Letter(10, Bug.NONE));
        int[] asked = {0};
        Question<String> question = (state, now) -> {
            asked[0]++;
            return asked[0] == 3 ? new Finding.Found<>(NEWS) : awaited(true);
        };
        assertEquals(NEWS, office.ask(question));
        assertEquals(List.of(), waiting);
    }

    @Test
    void whoHasWaitedLongEnoughIsAnsweredAndLeavesHisPlace() {
        office.send(new Letter(10, Bug.NONE));
        int places = office.machine().limits().lookups();
        for (int i = 0; i < places + 10; i++) {
            assertEquals(LATE, office.ask((state, now) -> awaited(false)));
        }
        assertEquals(List.of(), waiting);
    }

    private Finding<String> awaited(boolean hasNews) {
        return new Finding.Awaited<>(
                onNews -> {
                    waiting.add(onNews);
                    if (hasNews) {
                        onNews.run();
                    }
                    return () -> waiting.remove(onNews);
                },
                WAIT_NANOS,
                LATE);
    }
}
