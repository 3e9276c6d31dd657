package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.server.restart.Letters.Bug;
import io.windlass.server.restart.Letters.Letter;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No frame exceeds the log's limit, whichever commands are combined in it. */
class FrameLimitsTest {
    /** The bytes of events that a frame here has room for. */
    private static final int FRAME = Machine.SEGMENT_BYTES / 8 - LogFrameHeader.BYTES;

    /** The number of large commands that a test sends together; they need several frames. */
    private static final int MANY = 7;

    private final Office office = new Office();

    @AfterEach
    void thePartitionGoesOnAndReadsItsLogAgain() {
        long digest = office.machine().partition().digest();
        assertFalse(office.machine().hasFailed(), "" + office.machine().notes());
        office.restart();
        assertEquals(digest, office.machine().partition().digest());
    }

    @ParameterizedTest
    @ValueSource(ints = {FRAME - 1, FRAME})
    void aCommandThatFillsAFrameIsDone(int bytes) {
        assertInstanceOf(Answer.Accepted.class, office.send(letter(bytes)).get(0));
    }

    @Test
    void aCommandThatIsTooLargeForAnyFrameIsRefusedWithTheLimit() {
        List<Answer> answers = office.send(letter(40), letter(FRAME + 1), letter(40));
        Malformed refusal = assertInstanceOf(Malformed.class, answers.get(1));
        assertEquals(Malformed.COMMAND_TOO_LARGE, refusal.code());
        assertTrue(refusal.detail().contains("at most " + FRAME), refusal.detail());
        assertTrue(refusal.detail().contains("log.segment.bytes"), refusal.detail());
        assertInstanceOf(Answer.Accepted.class, answers.get(0));
        assertInstanceOf(Answer.Accepted.class, answers.get(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {FRAME / 3, FRAME / 2 - 100, FRAME / 2 + 1, FRAME - 1, FRAME})
    void largeCommandsThatWaitTogetherAreAllDone(int bytes) {
        Letter[] letters = Collections.nCopies(MANY, letter(bytes)).toArray(Letter[]::new);
        for (Answer answer : office.send(letters)) {
            assertInstanceOf(Answer.Accepted.class, answer);
        }
        assertEquals(MANY, office.machine().partition().committed().sequence());
    }

    @ParameterizedTest
    @ValueSource(ints = {FRAME / 3, FRAME / 2 - 100, FRAME / 2 + 1, FRAME - 1, FRAME})
    void largeCommandsThatComePackedAreAllDone(int bytes) {
        Letter[] letters = Collections.nCopies(MANY, letter(bytes)).toArray(Letter[]::new);
        for (Answer answer : office.sendPacked(letters)) {
            assertInstanceOf(Answer.Accepted.class, answer);
        }
        assertEquals(MANY, office.machine().partition().committed().sequence());
    }

    @Test
    void ofPackedCommandsTheOneThatIsTooLargeIsRefused() {
        List<Answer> answers = office.sendPacked(letter(40), letter(FRAME + 1), letter(40));
        Malformed refusal = assertInstanceOf(Malformed.class, answers.get(1));
        assertEquals(Malformed.COMMAND_TOO_LARGE, refusal.code());
        assertInstanceOf(Answer.Accepted.class, answers.get(0));
        assertInstanceOf(Answer.Accepted.class, answers.get(2));
    }

    /** A letter whose event has {@code eventBytes} bytes. */
    private static Letter letter(int eventBytes) {
        return new Letter(eventBytes - Letters.HEAD_BYTES, Bug.NONE);
    }
}
