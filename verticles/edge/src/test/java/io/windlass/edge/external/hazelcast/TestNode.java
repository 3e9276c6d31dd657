package io.windlass.edge.external.hazelcast;

import static java.util.stream.Collectors.toMap;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.listener.Address;
import io.windlass.edge.node.hosting.Directory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A node of a cluster on this machine that has nothing but its directory. */
final class TestNode implements AutoCloseable {

    final Directory directory;
    final int port;
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    private TestNode(DirectorySettings settings) {
        port = settings.own().port();
        directory = HazelcastDirectory.start(Optional.of(settings), registry);
    }

    /** Starts a node, named by its port, that looks for members at some ports and its own. */
    static TestNode start(int port, List<Integer> ports) {
        return start(port, ports, "127.0.0.1");
    }

    static TestNode start(int port, List<Integer> ports, String listen) {
        Map<String, Address> members = Stream.concat(Stream.of(port), ports.stream())
                .distinct()
                .collect(toMap(TestNode::name, at -> new Address("127.0.0.1", at)));
        return new TestNode(new DirectorySettings("test", name(port), members, listen));
    }

    static String name(int port) {
        return "node-" + port;
    }

    /** Finds ports that nobody listens at. */
    static List<Integer> freePorts(int count) {
        return IntStream.range(0, count).mapToObj(i -> FreePort.next()).toList();
    }

    static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    /** Waits until this node sees {@code count} members, including itself. */
    void awaitMembers(int count) {
        Await.until(() -> members() == count);
    }

    void awaitLeader(int partition, TestNode leader) {
        Await.until(() -> directory.leader(partition).equals(Optional.of(name(leader.port))));
    }

    int members() {
        return (int) registry.get("windlass.directory.members").gauge().value();
    }

    /** Ends the member, not the node. */
    void stopMember() {
        member().getLifecycleService().terminate();
    }

    HazelcastInstance member() {
        return Hazelcast.getAllHazelcastInstances().stream()
                .filter(member ->
                        member.getCluster().getLocalMember().getAddress().getPort() == port)
                .findAny()
                .orElseThrow();
    }

    /** Ends at once, without a word to the others. */
    @Override
    public void close() {
        directory.stop();
    }
}
