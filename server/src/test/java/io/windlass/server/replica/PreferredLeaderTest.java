package io.windlass.server.replica;

import static io.windlass.server.replica.PreferredLeader.PEACE_LOOKS;
import static io.windlass.server.replica.PreferredLeader.STEADY_LOOKS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.NodeReport;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementSettings;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreferredLeaderTest {
    private static final List<String> NODES = List.of("b", "a", "c");
    private static final ReplicaStatus START = ReplicaStatus.atStart(1);
    private static final ReplicaStatus LEADS = START.leading("b");

    private final Set<String> there = new HashSet<>(NODES);
    private final PreferredLeader first = of(1);

    @Test
    void outsideMoneyNodesTakeTurnsInTheOrderOfTheirNames() {
        List<Integer> given = IntStream.rangeClosed(1_001, 1_006)
                .filter(number -> looks(of(number)) > 0)
                .boxed()
                .toList();
        assertEquals(List.of(1_002, 1_003, 1_005, 1_006), given);
    }

    @Test
    void aNodeThatComesBackGetsItsShareWhenItIsSteady() {
        there.remove("a");
        assertEquals(0, looks(first));
        there.add("a");
        assertEquals(STEADY_LOOKS, looks(first));
    }

    @Test
    void aNodeThatGaveItAwayIsLeftInPeace() {
        first.look(START.following(Optional.of("a")), ClusterView.EMPTY);
        first.look(START.following(Optional.empty()), ClusterView.EMPTY);
        assertEquals(PEACE_LOOKS, looks(first));
    }

    @Test
    void aNodeThatDiedAsLeaderGetsItBackSoon() {
        first.look(START.following(Optional.of("a")), ClusterView.EMPTY);
        there.remove("a");
        first.look(LEADS, ClusterView.EMPTY);
        there.add("a");
        assertEquals(STEADY_LOOKS, looks(first));
    }

    @Test
    void moneyDoesNotFollowANodeThatLacksTheLeadOfTheLowestPartition() {
        PreferredLeader third = of(3);
        for (int look = 0; look < PEACE_LOOKS; look++) {
            assertEquals(Optional.empty(), third.look(LEADS, ClusterView.EMPTY));
        }
    }

    @Test
    void moneyReturnsToTheSharedLeaderSoonAfterAnElection() {
        var settings = new PlacementSettings("a", "", "", "", NODES, 0, 1, List.of());
        var none = new TreeSet<Integer>();
        var leads = new TreeMap<>(Map.of(1, new Lead(1, NODES, new TreeMap<>(), new TreeSet<>())));
        var report = new NodeReport(settings, 5, "", 0, none, none, leads, none, none, false, none);
        var view = new ClusterView(Placement.NONE, new TreeMap<>(Map.of("a", report)));
        PreferredLeader third = of(3);
        third.look(START.following(Optional.of("a")), view);
        for (int look = 1; look < STEADY_LOOKS; look++) {
            assertEquals(Optional.empty(), third.look(LEADS, view));
        }
        assertEquals(Optional.of("a"), third.look(LEADS, view));
    }

    @Test
    void aLeaderStaysBusyUntilItsLoopHasLongBeenCalm() {
        LeadLoad load = new LeadLoad();
        assertEquals(0, busyLooks(load, false, 1), "a follower that catches up");
        assertEquals(1_001 - LeadLoad.BUSY_LOOKS, busyLooks(load, true, 0.9));
        assertEquals(1_000, busyLooks(load, true, 0.3), "the same load on three nodes");
        assertEquals(LeadLoad.CALM_LOOKS - 1, busyLooks(load, true, 0.1));
    }

    private static long busyLooks(LeadLoad load, boolean isLeading, double share) {
        return IntStream.range(0, 1_000)
                .filter(look -> load.look(isLeading, share))
                .count();
    }

    private PreferredLeader of(int partition) {
        return new PreferredLeader(partition, "b", NODES, there::contains);
    }

    /** The number of looks until a leader hands over, 0 if it does not. */
    private static int looks(PreferredLeader preference) {
        return IntStream.rangeClosed(1, PEACE_LOOKS)
                .filter(look -> preference.look(LEADS, ClusterView.EMPTY).isPresent())
                .findFirst()
                .orElse(0);
    }
}
