package io.windlass.edge.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertx.core.Future;
import io.windlass.edge.binary.ScriptedNode;
import io.windlass.edge.binary.ScriptedNode.Transfers;
import io.windlass.edge.binary.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The node of several that a client sends to. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class ClientInClusterTest {
    private final ClientFixture fixture = new ClientFixture(32_768);
    private final ScriptedNode node = fixture.node;
    private final ScriptedNode other = new ScriptedNode(fixture.vertx, 32_768);

    @AfterEach
    void close() {
        other.close();
        fixture.close();
    }

    @Test
    void transfersGoToTheNodeThatLeads() {
        // given a node that has not answered yet
        List<Transfers> held = new ArrayList<>();
        List<Transfers> there = new ArrayList<>();
        node.onTransfers(held::add);
        other.onTransfers(there::add);
        List<Future<TransferResult>> all = new ArrayList<>();
        fixture.run(() -> all.addAll(fixture.transfers(fixture.client, 1)));
        fixture.await(() -> held.size() == 1);
        // when
        fixture.run(() -> node.talks().get(0).moved(1, other.port()));
        fixture.await(() -> {
            all.addAll(fixture.transfers(fixture.client, 1));
            return !there.isEmpty();
        });
        // then the old connection stays until everything on it is answered
        fixture.run(() -> assertFalse(node.talks().get(0).isClosed()));
        other.onTransfers(frame -> frame.answer(0));
        fixture.run(() -> there.forEach(frame -> frame.answer(0)));
        fixture.run(() -> held.forEach(frame -> frame.answer(0)));
        Future.all(all).await();
        fixture.await(() -> node.talks().get(0).isClosed());
    }

    /** Sends transfers from an account in the lowest slot until one reaches the other node. */
    private List<Future<TransferResult>> untilTheOtherLeads(Consumer<Transfers> script) {
        List<Transfers> there = new ArrayList<>();
        List<Future<TransferResult>> all = new ArrayList<>();
        other.onTransfers(script.andThen(there::add));
        fixture.run(() -> node.talks().get(0).moved(1, other.port(), node.port()));
        fixture.await(() -> {
            all.addAll(fixture.transfers(fixture.client, 1));
            return !there.isEmpty();
        });
        return all;
    }

    @Test
    void eachTransferGoesToTheLeaderOfItsSource() {
        Future.all(untilTheOtherLeads(frame -> frame.answer(0))).await();
        List<Integer> here = fixture.recordSizes();
        Account high = new Account("carol", 2_000L << 52, 840, 2);

        fixture.on(client -> Future.all(fixture.transfers(client, 3))).await();
        fixture.on(client -> client.transfer(UUID.randomUUID(), high, high, 1)).await();

        fixture.run(() -> assertEquals(List.of(1), here));
    }

    @Test
    void theNodeForwardsWhatALeaderHasLeftWithoutAnAnswer() {
        List<Future<TransferResult>> all = untilTheOtherLeads(frame -> {});

        Future.all(all).await();

        all.forEach(done -> assertEquals(0, done.result().code()));
        fixture.await(() -> other.talks().get(0).isClosed());
    }

    @Test
    void olderNewsAreNoNews() {
        fixture.run(() -> node.talks().get(0).moved(2, node.port()));
        fixture.run(() -> node.talks().get(0).moved(1, other.port()));
        fixture.on(client -> fixture.transfers(client, 1).get(0)).await();
        fixture.run(() -> assertEquals(0, other.talks().size()));
    }

    @Test
    void aLeaderThatCannotBeReachedIsLeftToTheNode() {
        fixture.run(() -> node.talks().get(0).moved(1, 1));
        fixture.on(client -> fixture.transfers(client, 1).get(0)).await();
        fixture.run(() -> assertEquals(1, node.talks().size()));
    }

    @Test
    void anotherNodeServesWhenOneIsGone() {
        Client client = fixture.connect(fixture.options().withNode("127.0.0.1", other.port()));
        node.onTransfers(frame -> {
            node.turnHostile();
            frame.talk().cut();
        });
        assertEquals(
                0,
                fixture.onLoop(() -> fixture.transfers(client, 1).get(0))
                        .await()
                        .code());
        fixture.run(() -> assertEquals(1, other.talks().size()));
    }

    @Test
    void anotherNodeServesWhenOneFallsSilent() {
        // given a node that takes transfers and says nothing, as a paused one does
        Client client = fixture.connect(fixture.options().withNode("127.0.0.1", other.port()));
        node.onTransfers(frame -> {});
        // when, then
        assertEquals(
                0,
                fixture.onLoop(() -> fixture.transfers(client, 1).get(0))
                        .await()
                        .code());
        fixture.run(() -> assertEquals(1, other.talks().size()));
    }
}
