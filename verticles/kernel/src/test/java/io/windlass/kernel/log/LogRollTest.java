package io.windlass.kernel.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.FrameLocation;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogRollTest {
    private static final int PAYLOAD_BYTES = 100;

    private final SmallLog log = new SmallLog();

    @Test
    void aCommittedLogGoesOnInANewSegmentAndLeavesTheOldOneAlone() throws IOException {
        FrameLocation second = written(4);
        byte[] sealed = log.segment(1);
        assertEquals(5, LogEnd.roll(log.disk, SmallLog.SETTINGS, second));
        assertEquals(5, LogEnd.roll(log.disk, SmallLog.SETTINGS, second));
        log.append(5, 6, PAYLOAD_BYTES);
        assertArrayEquals(sealed, log.segment(1));
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L), log.recover(4).indexes());
    }

    @Test
    void aLogWhoseLastEntryMayBeTruncatedKeepsItsSegment() throws IOException {
        assertEquals(1, LogEnd.roll(log.disk, SmallLog.SETTINGS, written(3)));
        assertEquals(List.of(1L), SmallLog.SETTINGS.segments(log.disk));
    }

    @Test
    void aDamagedLogKeepsItsSegment() throws IOException {
        FrameLocation second = written(4);
        log.overwrite(1, log.recover(0).places().get(2).offset() + LogFrameHeader.BYTES, (byte) 99);
        assertEquals(1, LogEnd.roll(log.disk, SmallLog.SETTINGS, second));
        assertEquals(List.of(1L), SmallLog.SETTINGS.segments(log.disk));
    }

    /** Writes four frames and a commit hint, and returns the place of the second frame. */
    private FrameLocation written(long committed) throws IOException {
        log.append(1, 4, PAYLOAD_BYTES);
        log.disk.replace(CommitHint.path("log"), CommitHint.file(committed));
        return log.recover(0).places().get(1);
    }
}
