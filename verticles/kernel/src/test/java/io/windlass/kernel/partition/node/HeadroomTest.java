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
        Headroom room = new Headroom(true, disk, false);

        assertEquals(refused, refused(room, "disk"));
    }

    private static String refused(Headroom room, String resource) {
        return Stream.of(Priority.values())
                .filter(priority -> room.diskShortage(priority)
                        .filter(why -> why.resource().equals(resource))
                        .filter(why -> why.detail().contains("the " + resource))
                        .isPresent())
                .map(Priority::name)
                .collect(Collectors.joining(" "));
    }
}
