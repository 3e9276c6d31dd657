package io.windlass.server.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.chaos.Finding;
import io.windlass.server.chaos.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checker: {@link Audit} must report each of these faulty logs. */
class AuditTest {
    private static final long FIRST = 4;

    private final History history = new History();
    private final List<Logged> log = new ArrayList<>();

    @BeforeEach
    void threeOrdersOfWhichTheSecondIsRefused() {
        told("a", 500, true, 500);
        told("b", 900, false, 0);
        told("c", 300, true, 800);
    }

    @Test
    void anHonestLogIsFoundInOrder() {
        history.take(new Look("alice", 500, FIRST + 1), FIRST + 1);
        assertFound();
    }

    @Test
    void anAcknowledgedOneThatIsMissingIsLost() {
        log.remove(2);
        assertFound("LOST c");
    }

    @Test
    void oneThatIsThereTwiceIsDoubled() {
        log.add(logged(FIRST + 3, "a", 500, true, 1_300));
        assertFound("DOUBLED a");
    }

    @Test
    void oneWhosePositionHoldsAnotherIsLost() {
        log.set(0, logged(FIRST, "stranger", 500, true, 500));
        assertFound("LOST a");
    }

    @Test
    void aRefusedOneThatWasExecutedIsWrong() {
        log.set(1, logged(FIRST + 1, "b", 900, true, 1_400));
        assertFound("WRONG b");
    }

    @Test
    void aBalanceThatEventsDoNotMakeIsWrong() {
        log.set(2, logged(FIRST + 2, "c", 300, true, 801));
        assertFound("WRONG c");
    }

    @Test
    void aBalanceThatNobodyEverHadIsWrong() {
        history.take(new Look("alice", 499, FIRST + 1), 0);
        assertFound("WRONG alice");
    }

    @Test
    void aSessionThatGoesBackIsWrong() {
        history.take(new Look("alice", 500, FIRST), FIRST + 1);
        assertFound("WRONG alice");
    }

    @Test
    void anAnswerFromBeforeItsRequestIsWrong() {
        history.take(new Told(order("d", 1), FIRST + 3, true, -801, 801), FIRST + 3);
        log.add(logged(FIRST + 3, "d", 1, true, 801));
        assertFound("WRONG d");
    }

    /** The bank pays alice; {@code cents} is what she has afterwards. */
    private void told(String id, long amount, boolean isDone, long cents) {
        long position = FIRST + log.size();
        history.take(new Told(order(id, amount), position, isDone, -cents, cents), position - 1);
        log.add(logged(position, id, amount, isDone, cents));
    }

    private static Order order(String id, long cents) {
        return new Order("bank", "alice", cents, id);
    }

    private static Logged logged(long at, String id, long amount, boolean isDone, long cents) {
        return new Logged(at, id, isDone, amount, -cents, cents);
    }

    private void assertFound(String... expected) {
        Audit.compare(history, log, look -> 500);
        List<Finding> findings = history.findings();
        Set<String> found = findings.stream()
                .map(finding -> finding.kind() + " " + finding.subject())
                .collect(Collectors.toSet());
        assertEquals(Set.of(expected), found, findings::toString);
    }
}
