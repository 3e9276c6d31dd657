package io.windlass.kernel.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.format.SplitState.Stage;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class SplitStateTest {
    private static final Moment NOW = new Moment(1, 1, 1);

    private final Formats state = new FeatureStates(List.of(FormatFeature.ONLY))
            .of(FormatFeature.ONLY)
            .committed();

    @Test
    void anAttemptThatWasGivenUpIsNeverDecided() {
        mark(1, Stage.PAUSED);
        mark(1, Stage.ABORTING);
        assertEquals(Stage.ABORTING, mark(1, Stage.DECIDED));
        assertFalse(state.split().isPaused());
    }

    @Test
    void aDecidedSplitIsNeverGivenUp() {
        mark(1, Stage.PAUSED);
        mark(1, Stage.DECIDED);
        assertEquals(Stage.DECIDED, mark(1, Stage.ABORTING));
        assertEquals(Stage.DECIDED, mark(2, Stage.REQUESTED));
        assertTrue(state.split().isPaused());
    }

    @Test
    void lateCommandsOfAnEarlierAttemptChangeNothing() {
        mark(1, Stage.OPEN);
        assertEquals(Stage.OPEN, mark(1, Stage.PAUSED));
        mark(2, Stage.PAUSED);
        assertEquals(Stage.PAUSED, mark(1, Stage.OPEN));
        assertEquals(Stage.PAUSED, mark(1, Stage.DECIDED));
    }

    private Stage mark(long attempt, Stage stage) {
        if (new SplitState.MarkSplit(attempt, stage, 2).decide(state, NOW) instanceof Outcome.Logged<Formats> logged) {
            logged.events().forEach(event -> event.evolve(state, NOW));
        }
        return state.split().stage();
    }
}
