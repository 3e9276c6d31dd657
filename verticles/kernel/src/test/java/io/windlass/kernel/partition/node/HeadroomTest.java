package io.windlass.kernel.partition.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.ports.DiskPressure;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadroomTest {
    @ParameterizedTest
    @CsvSource({"NONE, ''", "LOW, NORMAL", "HIGH, NORMAL HIGH", "CRITICAL, NORMAL HIGH LEDGER"})
    void theWalletIsTheLastThatTheDiskRefuses(DiskPressure disk, String refused) {
        Headroom room = new Headroom("money", true, disk, Headroom.Fill.LOW);

        assertEquals(refused, refused(room, false, "disk"));
    }

    @ParameterizedTest
    @CsvSource({"65, '', ''", "67, HIGH, ''", "76, NORMAL HIGH LEDGER, ''", "88, NORMAL HIGH LEDGER, HIGH"})
    void systemsBesideTheWalletLeaveItMemory(long percent, String opening, String others) {
        Headroom.Fill fill = Headroom.Fill.of(percent * 1_000, new Limits.State(1, 1, 100_000));
        Headroom room = new Headroom("money", true, DiskPressure.NONE, fill);

        assertEquals(opening, refused(room, true, "memory"));
        assertEquals(others, refused(room, false, "memory"));
    }

    private static String refused(Headroom room, boolean isOpening, String resource) {
        return Stream.of(Priority.values())
                .filter(priority -> room.shortage(priority, isOpening)
                        .filter(why -> why.resource().equals(resource))
                        .filter(why -> why.detail().contains("the " + resource))
                        .isPresent())
                .map(Priority::name)
                .collect(Collectors.joining(" "));
    }
}
