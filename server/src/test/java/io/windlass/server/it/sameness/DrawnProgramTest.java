package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrawnProgramTest {
    @Test
    void eachSystemGetsTheSameRequestsAloneAsAmongTheOthers() throws IOException {
        DrawnProgram program = new DrawnProgram(1);
        List<Line> all = program.withUpgrade(DrawnProgram.SYSTEMS);
        for (String system : DrawnProgram.SYSTEMS) {
            List<Line> alone = program.withUpgrade(List.of(system));

            assertEquals(all.stream().filter(new HashSet<>(alone)::contains).toList(), alone, system);
        }
    }

    @Test
    void anUnknownSystemAndAnEmptySelectionFail() throws IOException {
        DrawnProgram program = new DrawnProgram(1);

        assertThrows(AssertionError.class, () -> program.withUpgrade(List.of("wallets")));
        assertThrows(AssertionError.class, () -> program.withUpgrade(List.of("")));
        assertThrows(AssertionError.class, () -> program.withUpgrade(List.of()));
    }
}
