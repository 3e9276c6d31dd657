package io.windlass.edge.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.feature.Feature;
import io.windlass.server.systems.Features;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients name refusals as HTTP does. */
class ResultCodesTest {
    @Test
    void theNamesAreThoseOfProblems() {
        List<String> known = new ArrayList<>();
        for (Feature<?> feature : Features.all()) {
            for (Rejection rejection : feature.rejections()) {
                String name = ResultCodes.name(rejection.number());
                if (!name.startsWith("code-")) {
                    assertEquals(rejection.code(), name);
                    known.add(name);
                }
            }
        }
        assertEquals(16, known.size(), () -> "transfers and scores have " + known);
    }
}
