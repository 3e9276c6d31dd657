package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocationHistoryTest {
    private static final long SECOND = 1_000_000_000;

    private final KeptTrails trails = new KeptTrails();

    @Test
    void noLocationIsOnTwoPages() {
        for (long second : List.of(1, 2, 2, 3)) {
            trails.steps.add(new Trails.Location(second * SECOND, trails.steps.size(), 0));
        }
        assertEquals("1 next 1970-01-01T00:00:02.000000000Z", page(0));
        assertEquals("2 next 1970-01-01T00:00:03.000000000Z", page(2));
        assertEquals("1 next null", page(3));
    }

    /** The number of locations on a page of two, and where the next one begins. */
    private String page(long fromSecond) {
        LocationHistory history =
                new LocationHistory(new UserId(0, "ann"), fromSecond * SECOND, Long.MAX_VALUE, 2, trails);
        List<Answer> answers = new ArrayList<>();
        ((Finding.Later<Friends>) history.ask(null, null)).source().accept(answers::add);
        Map<String, Object> page = Members.of(((Answer.Accepted) answers.get(0)).document());
        return ((List<?>) page.get("features")).size() + " next " + page.get("next_from");
    }
}
