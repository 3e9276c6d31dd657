package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.server.restart.Letters.Bug;
import io.windlass.server.restart.Letters.Letter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An exception in one request is answered, reported once, and affects no other request. */
class RequestErrorsTest {
    private static final Letter SOUND = new Letter(10, Bug.NONE);

    private final Office office = new Office();

    @ParameterizedTest
    @CsvSource({
        "DECIDE, INTERNAL_ERROR, 2",
        "WRITE, INTERNAL_ERROR, 2",
        "ANSWER, FAILED, 3",
        "SETTLE, OUTCOME_UNKNOWN, 3"
    })
    void aCommandThatMeetsABugIsAnsweredAlone(Bug bug, Reason reason, int events) {
        List<Answer> answers = office.send(SOUND, new Letter(10, bug), SOUND);
        assertEquals(List.of("done", reason, "done"), words(answers));
        assertEquals(events, office.machine().partition().committed().sequence());
        assertEquals(List.of(told(bug)), problems());
    }

    @Test
    void aBugWhereMemoryIsTouchedIsOfNoMatter() {
        assertEquals(List.of("done"), words(office.send(new Letter(10, Bug.TOUCH))));
        assertEquals(List.of("done"), words(office.sendPacked(new Letter(10, Bug.TOUCH))));
    }

    @ParameterizedTest
    @CsvSource({"DECIDE, INTERNAL_ERROR, 2", "WRITE, INTERNAL_ERROR, 2", "ANSWER, FAILED, 3"})
    void aPackedCommandThatMeetsABugIsAnsweredAlone(Bug bug, Reason reason, int events) {
        List<Answer> answers = office.sendPacked(SOUND, new Letter(10, bug), SOUND);
        assertEquals(List.of("done", reason, "done"), words(answers));
        assertEquals(events, office.machine().partition().committed().sequence());
        assertEquals(List.of(told(bug)), problems());
    }

    @Test
    void aBugThatHasChangedRowsStopsThePartitionAndAllAreAnswered() {
        List<Answer> answers = office.send(SOUND, new Letter(10, Bug.EVOLVE), SOUND);
        assertEquals(List.of(Reason.LEADER_CHANGED, Reason.INTERNAL_ERROR, Reason.NO_LEADER), words(answers));
        assertTrue(office.machine().hasFailed());
    }

    @Test
    void ofPackedCommandsAllAreAnsweredWhenThePartitionStops() {
        List<Answer> answers = office.sendPacked(SOUND, new Letter(10, Bug.EVOLVE), SOUND);
        assertEquals(List.of(Reason.NO_LEADER, Reason.NO_LEADER, Reason.NO_LEADER), words(answers));
        assertTrue(office.machine().hasFailed());
    }

    @Test
    void aFileThatABugKeepsFromBeingMadeStopsNothing() {
        Office troubled = new Office(Bug.FILE);
        assertEquals(List.of("done", "done"), words(troubled.send(SOUND, SOUND)));
        assertTrue(troubled.machine().note("final file failed").isPresent());
    }

    @Test
    void aCallerThatThrowsHurtsNoOtherOfItsFrame() {
        List<String> replies = new ArrayList<>();
        office.submit(SOUND, reply -> replies.add("first"));
        office.submit(SOUND, reply -> {
            throw new IllegalStateException("a bug in the caller");
        });
        office.submit(SOUND, reply -> replies.add("last"));
        office.machine().runUntil(() -> replies.size() == 2);
        assertEquals(List.of("first", "last"), replies);
        assertEquals(List.of("done"), words(office.send(SOUND)));
        assertEquals(1, problems().size());
    }

    @Test
    void aQuestionThatMeetsABugIsAnsweredAndReturnsItsPlace() {
        office.send(SOUND);
        List<Question<String>> questions = List.of(
                (state, now) -> {
                    throw new IllegalStateException("a bug in the question");
                },
                (state, now) -> new Finding.Logged<>(1, (committed, event, moment) -> {
                    throw new IllegalStateException("a bug behind it");
                }),
                (state, now) -> new Finding.Later<>(answer -> {
                    throw new IllegalStateException("a bug outside");
                }));
        int lookups = office.machine().limits().lookups();
        for (int i = 0; i < lookups + 10; i++) {
            for (Question<String> question : questions) {
                assertEquals(List.of(Reason.INTERNAL_ERROR), words(List.of(office.ask(question))));
            }
        }
        assertEquals(3 * (lookups + 10), problems().size());
        assertEquals(List.of("done"), words(List.of(office.ask(eventAt(1)))));
    }

    @Test
    void aPositionWithAnEventOfAnotherFeatureIsAnswered() {
        List<Answer> answers = new ArrayList<>();
        office.machine()
                .partition()
                .submit(FormatFeature.ONLY, new RaiseFormat(2), reply -> answers.add(reply.answer()));
        office.machine().runUntil(() -> !answers.isEmpty());
        Malformed refusal = assertInstanceOf(Malformed.class, office.ask(eventAt(1)));
        assertEquals(Malformed.UNKNOWN_POSITION, refusal.code());
        assertEquals("there is no event of letters at 1:1", refusal.detail());
        assertEquals(List.of(), problems());
    }

    @Test
    void noPositionStopsThePartition() {
        Random random = new Random(7);
        office.send(SOUND, SOUND, SOUND);
        for (int i = 0; i < 2_000; i++) {
            long sequence = random.nextLong() >> random.nextInt(Long.SIZE);
            boolean isThere = sequence >= 1 && sequence <= 3;
            Answer answer = office.ask(eventAt(sequence));
            assertEquals(isThere, answer instanceof Answer.Accepted, "" + sequence);
        }
        assertFalse(office.machine().hasFailed(), "" + office.machine().notes());
        assertEquals(List.of(), problems());
    }

    private static Question<String> eventAt(long sequence) {
        return (state, now) -> new Finding.Logged<>(
                sequence, (committed, event, moment) -> new Finding.Found<>(event.answer(committed, moment)));
    }

    private List<String> problems() {
        return office.machine().notes().stream()
                .filter(note -> note.startsWith("request failed"))
                .toList();
    }

    private static String told(Bug bug) {
        return "request failed java.lang.IllegalStateException: a bug in " + bug;
    }

    private static List<Object> words(List<Answer> answers) {
        return answers.stream()
                .<Object>map(answer -> answer instanceof Unavailable unavailable ? unavailable.reason() : "done")
                .toList();
    }
}
