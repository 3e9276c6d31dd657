package io.windlass.kernel.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClockOffsetsTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void theClockThatIsFarFromMostOthersIsWrong() {
        ClockOffsets three = new ClockOffsets(Map.of("a", 0L, "b", SECOND / 10, "c", 2 * SECOND));
        assertEquals(-SECOND / 10, three.ahead("a"));
        assertEquals(2 * SECOND - SECOND / 10, three.ahead("c"));
        assertEquals("false false true", wrong(three, "a", "b", "c"));
    }

    @Test
    void ofTwoNodesNobodyCanTellWhichIsWrong() {
        ClockOffsets two = new ClockOffsets(Map.of("a", 0L, "b", 2 * SECOND));
        assertEquals("false false", wrong(two, "a", "b"));
    }

    @Test
    void aNodeThatWasNotHeardIsNotWrong() {
        ClockOffsets three = new ClockOffsets(Map.of("a", 0L, "b", 0L, "c", -SECOND));
        assertEquals("true false", wrong(three, "c", "d"));
    }

    private static String wrong(ClockOffsets offsets, String... nodes) {
        return String.join(
                " ",
                Arrays.stream(nodes)
                        .map(node -> Boolean.toString(offsets.isWrong(node)))
                        .toList());
    }
}
