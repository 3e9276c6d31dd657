package io.windlass.edge.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.edge.request.KeyUse.KeyVerdict;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.idempotency.KeyNote.KeyState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyUseTest {
    private static final KeyUse REPEATABLE = KeyUse.plain(true);
    private static final KeyUse UNREPEATABLE = KeyUse.plain(false);
    private static final KeyUse WITH_ID = new KeyUse(Optional.of("id"), false, true);

    private static KeyVerdict judge(KeyUse use, KeyState state, long laterMillis, long request) {
        KeyNote last = new KeyNote(new Id128(1, 2), 0, state, new KeyNote.KeyAttempt(1, 0, List.of(7L)), List.of());
        return use.judge(last, new KeyNote.KeyAttempt(2, laterMillis, List.of(request)));
    }

    @Test
    void aRequestThatACrashInterruptedIsExecutedAgainOnlyIfThatAddsNothing() {
        assertEquals(KeyVerdict.PASS, judge(WITH_ID, KeyState.BEGUN, 0, 7));
        assertEquals(KeyVerdict.WAIT, judge(REPEATABLE, KeyState.BEGUN, 59_999, 7));
        assertEquals(KeyVerdict.CLAIM, judge(REPEATABLE, KeyState.BEGUN, 60_000, 7));
        assertEquals(KeyVerdict.LOST, judge(UNREPEATABLE, KeyState.BEGUN, 60_000, 7));
        assertEquals(KeyVerdict.MISMATCH, judge(REPEATABLE, KeyState.BEGUN, 60_000, 8));
    }

    @Test
    void aPendingOrUnknownOutcomeKeepsTheKeyAndIsNotReplayed() {
        for (int status : List.of(202, 500, 504)) {
            KeyState state = REPEATABLE.after(status, "{}", true);
            assertEquals(KeyVerdict.CLAIM, judge(REPEATABLE, state, 0, 7));
            assertEquals(KeyVerdict.MISMATCH, judge(REPEATABLE, state, 0, 8));
            assertEquals(KeyVerdict.LOST, judge(UNREPEATABLE, state, 0, 7));
        }
    }

    @Test
    void aRefusalFreesTheKeyOnlyIfNoAttemptCanHaveChangedAnything() {
        assertEquals(KeyState.FREE, REPEATABLE.after(503, "{}", true));
        assertEquals(KeyState.UNDECIDED, REPEATABLE.after(404, "{}", false));
        assertEquals(KeyState.BEGUN, WITH_ID.after(503, "{}", true));
        assertEquals(KeyState.BEGUN, WITH_ID.after(422, "{\"outcome\":\"rejected\"}", true));
    }
}
