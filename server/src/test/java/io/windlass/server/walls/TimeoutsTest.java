package io.windlass.server.walls;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The build runs every test on a thread that JUnit abandons when the test's time is over. */
class TimeoutsTest {
    @Test
    void aTestHasATimeout() {
        assertWatched();
    }

    @TestFactory
    Stream<DynamicTest> aDynamicTestHasATimeout() {
        return Stream.of(DynamicTest.dynamicTest("dynamic", TimeoutsTest::assertWatched));
    }

    private static void assertWatched() {
        String thread = Thread.currentThread().getName();
        assertTrue(thread.startsWith("junit-timeout-thread"), thread);
    }
}
