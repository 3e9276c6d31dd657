package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nodes work together if they have data of one cluster: {@code old}, or a copy's {@code new}. */
class DataOwnersTest {
    @Test
    void aCopyBeginsBesideNodesWithoutData() {
        assertEquals(Optional.empty(), copy("new", "", "").mistake());
        assertEquals(Optional.empty(), copy("new", "new", "").mistake());
    }

    @Test
    void aCopyDoesNotBeginBesideDataThatWereKept() {
        String why = copy("new", "old", "old").mistake().orElseThrow();
        assertTrue(why.startsWith("this node has the copy of a backup, and nodes b, c have"), why);
        assertTrue(copy("new", "", "old").mistake().orElseThrow().contains("node c has data"));
    }

    @Test
    void copiesOnAllNodesAreDifferentClusters() {
        assertTrue(copy("new 1", "new 2", "new 3").mistake().isPresent());
    }

    @Test
    void theOldClusterGoesOnBesideACopy() {
        assertEquals(Optional.empty(), node("old", "new", "old").mistake());
        assertEquals(Optional.empty(), node("old", "new", "").mistake());
    }

    @Test
    void aNodeThatKeptItsDataDoesNotJoinTheNewCluster() {
        String why = node("old", "new", "new").mistake().orElseThrow();
        assertTrue(why.startsWith("nodes b, c have data of another cluster"), why);
        assertTrue(why.contains("empty data.dir of this node"), why);
    }

    @Test
    void anEmptyNodeJoinsWhoeverIsThere() {
        assertEquals(Optional.empty(), node("", "old", "old").mistake());
        assertEquals(Optional.empty(), node("", "new", "").mistake());
    }

    @Test
    void aCopyOpensWhenMostNodesHaveItsData() {
        assertFalse(copy("new", "", "").areMostHere());
        assertTrue(copy("new", "new", "").areMostHere());
        assertTrue(new DataOwners("new", true, Map.of()).areMostHere());
    }

    private static DataOwners copy(String own, String b, String c) {
        return new DataOwners(own, true, Map.of("b", b, "c", c));
    }

    private static DataOwners node(String own, String b, String c) {
        return new DataOwners(own, false, Map.of("b", b, "c", c));
    }
}
