package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DroppableQuestionTest {
    private final AtomicBoolean hasLeft = new AtomicBoolean();
    private int steps;

    @Test
    void aReadOfTheLogEndsAtTheStepAfterItsClientHasLeft() {
        Question<String> endless = (committed, now) -> step();
        Finding<String> finding = new DroppableQuestion<>(endless, hasLeft::get).ask("", new Moment(1, 1, 1));

        finding = read(read(finding));
        hasLeft.set(true);

        assertEquals(new Finding.Found<>(NodeReplies.FULL), read(finding));
        assertEquals(2, steps);
    }

    private Finding<String> step() {
        return new Finding.Traced<>(log -> {
            steps++;
            return committed -> step();
        });
    }

    private static Finding<String> read(Finding<String> finding) {
        return ((Finding.Traced<String>) finding).trace().read(null).apply("");
    }
}
