package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.server.it.sameness.AnswerComparison.Difference;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.util.List;
import org.junit.jupiter.api.Test;

class CorrectedAnswersTest {
    private static final Line POLL = Line.of(1, "POST /v1/groups/g1/poll {}");
    private static final List<Difference> ATTEMPT = List.of(new Difference("/body/delivery", "1", "2"));

    private final CorrectedAnswers list =
            new CorrectedAnswers("# comment\nqueue\tPOST \\S+/poll .*\t/body/delivery\t1\t2\ta job came for ever");

    @Test
    void anEntryCoversOnlyItsRequestItsMemberAndItsValues() {
        List<Difference> others = List.of(
                new Difference("/body/delivery/first", "1", "2"),
                new Difference("/body/delivery", "11", "2"),
                new Difference("/body/delivery", "1", "3"));

        assertEquals(List.of(), list.unlisted(POLL, ATTEMPT));
        assertEquals(others, list.unlisted(POLL, others));
        assertEquals(ATTEMPT, list.unlisted(Line.of(1, "POST /v1/groups/g1/ack {}"), ATTEMPT));
    }

    @Test
    void anEntryIsStaleForItsSystemUntilAnAnswerNeedsIt() {
        list.meet(POLL, List.of());
        assertEquals(1, list.stale(List.of("queue")).size());
        assertEquals(List.of(), list.stale(List.of("wallet")));

        list.meet(POLL, ATTEMPT);
        assertEquals(List.of(), list.stale(List.of("queue")));
    }

    @Test
    void anEntryNeedsASystemARequestAMemberAndTheWrongResult() {
        for (String entry : List.of(
                "queues\tGET /a\t/b\t1\t2\twhy",
                "queue\t.*\t/b\t1\t2\twhy",
                "queue\tGET /a\t.+\t1\t2\twhy",
                "queue\tGET /a\t/b\t1\t2\t")) {
            assertThrows(AssertionError.class, () -> new CorrectedAnswers(entry), entry);
        }
    }
}
