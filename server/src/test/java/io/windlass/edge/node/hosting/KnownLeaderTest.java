package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.edge.node.routing.JoinedDirectory;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownLeaderTest {
    private final JoinedDirectory nodes = new JoinedDirectory();
    private final KnownLeader leadership = new KnownLeader(1, nodes.of("b"));

    @Test
    void theReplicaHereIsBelievedBeforeTheDirectory() {
        nodes.of("a").announce(1, 1);
        leadership.elsewhere(Optional.of("c"));
        assertEquals(Optional.of("c"), leadership.toAsk().node());
    }

    @Test
    void theDirectoryIsNotBelievedAboutTheNodeThatWasJustLost() {
        nodes.of("a").announce(1, 1);
        leadership.elsewhere(Optional.of("a"));
        leadership.elsewhere(Optional.empty());
        assertFalse(leadership.toAsk().isKnown());

        nodes.of("c").announce(1, 2);
        assertEquals(Optional.of("c"), leadership.toAsk().node());
    }

    @Test
    void whoLeadsTellsTheOthers() {
        leadership.here(1);
        assertEquals(Optional.of("b"), nodes.leader(1));
    }

    @Test
    void aHintIsANodeToAskAndNoLeaderToTellOthers() {
        nodes.of("a").announce(1, 1);

        assertEquals(Optional.of("a"), leadership.toAsk().node());
        assertFalse(leadership.leader().isKnown());
    }
}
