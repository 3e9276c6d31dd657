package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.binary.CallReply;
import io.windlass.edge.binary.ClientSide;
import io.windlass.edge.binary.HelloReply;
import io.windlass.edge.binary.Moved;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.binary.ResolveReply;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientOptions;
import io.windlass.server.PlacedNodes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/** Uses the binary port and the Kafka port of placed nodes with the real clients. */
record RelayedPorts(PlacedNodes nodes) {
    /** The nodes that lead the partitions of a group, in order. */
    List<Integer> leaders(String group, int asked) {
        List<Integer> leaders = new ArrayList<>();
        for (JsonNode partition : nodes.cluster(asked).path("partitions")) {
            if (partition.path("group").asText().equals(group)) {
                leaders.add(partition.path("leader").asInt());
            }
        }
        return leaders;
    }

    /** Pays one cent to each account with a Java client that knows only one node. */
    void pay(int node, String from, List<String> to) {
        Vertx vertx = Vertx.vertx();
        try {
            Context loop = vertx.getOrCreateContext();
            ClientOptions options = ClientOptions.at("127.0.0.1", nodes.binaryPort(node));
            Client client = on(loop, () -> Client.connect(vertx, options));
            var payer = on(loop, () -> client.accounts(List.of(from))).get(0);
            for (var payee : on(loop, () -> client.accounts(to))) {
                assertEquals(
                        0,
                        on(loop, () -> client.transfer(UUID.randomUUID(), payer, payee, 1))
                                .code());
            }
        } finally {
            vertx.close().await();
        }
    }

    /** The binary ports of the leaders, as a node tells them to a new connection. */
    List<Integer> movedPorts(int node) throws IOException {
        Leaders heard = new Leaders(new ArrayList<>());
        ClientSide side = new ClientSide(heard);
        ByteBuf hello = Unpooled.buffer();
        side.hello(hello, "", "test");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), nodes.binaryPort(node))) {
            socket.getOutputStream().write(ByteBufUtil.getBytes(hello));
            while (heard.ports.isEmpty()) {
                side.feed(Unpooled.buffer().writeByte(new DataInputStream(socket.getInputStream()).readByte()));
            }
        }
        return heard.ports;
    }

    private record Leaders(List<Integer> ports) implements ClientSide.Receiver {
        @Override
        public void moved(Moved leaders) {
            leaders.places().forEach(place -> ports.add(place.port()));
        }

        @Override
        public void greeted(HelloReply terms) {}

        @Override
        public void called(long correlation, CallReply reply) {}

        @Override
        public void transferred(long correlation, PackedReplies replies) {}

        @Override
        public void resolved(long correlation, List<ResolveReply.Handle> handles) {}

        @Override
        public void credited(long more) {}

        @Override
        public void goingAway(long millis) {}

        @Override
        public void refused(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void broken(String why, ClientSide.LastWord lastWord) {
            throw new AssertionError(why);
        }
    }

    /** The broker id of each partition's leader, after checking its address and replicas. */
    List<Integer> kafkaLeaders(int node, String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + nodes.kafkaPort(node)))) {
            TopicDescription described =
                    admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
            for (TopicPartitionInfo partition : described.partitions()) {
                assertEquals(
                        nodes.kafkaPort(partition.leader().id()),
                        partition.leader().port());
                assertEquals(List.of(partition.leader()), partition.replicas());
            }
            return described.partitions().stream()
                    .map(partition -> partition.leader().id())
                    .toList();
        }
    }

    private static <T> T on(Context loop, Supplier<Future<T>> action) {
        return Future.<T>future(done -> loop.runOnContext(now -> action.get().onComplete(done)))
                .await();
    }
}
