package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.binary.TransferFrame;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.BatchHandler;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientException;
import io.windlass.edge.client.ClientOptions;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sends batches of transfers between two accounts to the binary port, one at a time. */
final class BinaryBatches implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final Client client;
    private final List<Account> accounts;

    BinaryBatches(int port, String from, String to) {
        client = onLoop(done ->
                Client.connect(vertx, ClientOptions.at("127.0.0.1", port)).onComplete(done));
        accounts = onLoop(done -> client.accounts(List.of(from, to)).onComplete(done));
    }

    void send(int count) {
        TransferFrame frame = new TransferFrame(count);
        Account from = accounts.get(0);
        Account to = accounts.get(1);
        for (int i = 0; i < count; i++) {
            UUID id = UUID.randomUUID();
            frame.add(
                    id.getMostSignificantBits(),
                    id.getLeastSignificantBits(),
                    from.handle(),
                    to.handle(),
                    1,
                    to.currency());
        }
        boolean isAccepted = onLoop(areAccepted -> client.send(frame, new BatchHandler() {
            @Override
            public void done(PackedReplies results) {
                areAccepted.complete(IntStream.range(0, count).allMatch(i -> results.code(i) == 0));
            }

            @Override
            public void failed(ClientException why) {
                areAccepted.fail(why);
            }
        }));
        assertTrue(isAccepted);
    }

    private <T> T onLoop(Consumer<Promise<T>> action) {
        Promise<T> result = Promise.promise();
        loop.runOnContext(nothing -> action.accept(result));
        return result.future().await();
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
