package io.windlass.edge.external.hazelcast;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.impl.ConversionUtils;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class HazelcastDirectoryIT {
    private static final int PARTITION = 7;

    private final List<TestNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void allLearnWhoLeadsAndTheHigherTermStays() throws IOException {
        startAll(TestNode.freePorts(3));

        nodes.get(0).directory.announce(PARTITION, 5);
        nodes.get(1).directory.announce(PARTITION, 4);

        nodes.forEach(node -> node.awaitLeader(PARTITION, nodes.get(0)));
    }

    @Test
    void aNodeThatDiesTakesNothingAlong() throws IOException {
        List<Integer> ports = TestNode.freePorts(3);
        startAll(ports.subList(0, 2));
        TestNode first = nodes.get(0);
        TestNode second = nodes.get(1);
        for (int partition = 1; partition <= 50; partition++) {
            first.directory.announce(partition, 1);
        }
        second.awaitLeader(50, first);

        first.close();
        nodes.remove(first);
        second.awaitMembers(1);
        TestNode third = start(ports.get(2), ports);

        for (int partition = 1; partition <= 50; partition++) {
            third.awaitLeader(partition, first);
        }
    }

    @Test
    void aMemberMakesNoJavaObjectOfWhatItIsSent() {
        TestNode node = start(FreePort.next(), List.of());
        node.awaitMembers(1);
        IMap<String, Object> map = node.member().getMap("other");
        Object wrapped = new ConversionUtils().convertParam(new JsonObject());

        assertAll(Stream.of(Instant.EPOCH, wrapped, new Lead(1, "a", 0, List.of()))
                .map(sent -> () -> assertThrows(RuntimeException.class, () -> {
                    map.set("key", sent);
                    map.get("key");
                })));
    }

    @Test
    void aFailureReachesTheMemberThatHasAsked() {
        startAll(TestNode.freePorts(2));
        HazelcastInstance asking = nodes.get(0).member();
        Member other = nodes.get(1).member().getCluster().getLocalMember();
        IMap<Integer, String> map = asking.getMap("other");
        int key = Await.until(
                        () -> IntStream.range(0, 100)
                                .filter(one -> other.equals(asking.getPartitionService()
                                        .getPartition(one)
                                        .getOwner()))
                                .findAny(),
                        OptionalInt::isPresent)
                .orElseThrow();

        String why =
                assertThrows(HazelcastException.class, () -> map.unlock(key)).getMessage();

        assertTrue(why.contains("not owner of the lock"), why);
    }

    @Test
    void aNodeWhoseMemberStoppedKnowsNobodyAndJoinsAgain() throws IOException {
        startAll(TestNode.freePorts(2));
        nodes.get(0).directory.announce(PARTITION, 1);

        nodes.get(0).stopMember();
        nodes.get(0).awaitMembers(0);
        assertEquals(Optional.empty(), nodes.get(0).directory.leader(PARTITION));
        nodes.get(1).directory.announce(PARTITION, 2);

        nodes.get(0).awaitLeader(PARTITION, nodes.get(1));
    }

    @Test
    void withoutItsPortANodeKnowsNobodyUntilThePortIsFree() throws IOException {
        List<Integer> ports = TestNode.freePorts(1);
        TestNode node;
        try (ServerSocket taken = TestNode.listen(ports.get(0));
                Complaints complaints = new Complaints()) {
            node = start(taken.getLocalPort(), ports);
            node.directory.announce(PARTITION, 1);

            Await.until(() -> complaints.count() > 0);

            assertEquals(Optional.empty(), node.directory.leader(PARTITION));
            assertEquals(1, complaints.count());
        }
        node.awaitLeader(PARTITION, node);
    }

    @Test
    void clustersThatFormedApartKeepTheLaterLeads() throws IOException {
        List<Integer> ports = TestNode.freePorts(2);
        TestNode seeking = start(ports.get(0), ports);
        seeking.awaitMembers(1);
        TestNode alone = start(ports.get(1), List.of());
        alone.awaitMembers(1);
        seeking.directory.announce(1, 2);
        alone.directory.announce(1, 1);
        seeking.directory.announce(2, 1);
        alone.directory.announce(2, 2);

        seeking.awaitMembers(2);

        nodes.forEach(node -> node.awaitLeader(1, seeking));
        nodes.forEach(node -> node.awaitLeader(2, alone));
    }

    @Test
    void aMemberListensOnAnotherHostThanItsName() throws IOException {
        List<Integer> ports = TestNode.freePorts(2);
        nodes.add(TestNode.start(ports.get(0), ports, "0.0.0.0"));
        nodes.get(0).awaitMembers(1);

        new Socket("127.0.0.2", ports.get(0)).close();
        start(ports.get(1), ports).awaitMembers(2);
    }

    /** One after the other: those that begin at once may form clusters apart, which merge later. */
    private void startAll(List<Integer> ports) {
        for (int port : ports) {
            start(port, ports).awaitMembers(nodes.size());
        }
    }

    private TestNode start(int port, List<Integer> ports) {
        TestNode node = TestNode.start(port, ports);
        nodes.add(node);
        return node;
    }
}
