package io.windlass.server.chaos.cluster;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.binary.TransferResult;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.Client;
import io.windlass.edge.client.ClientException;
import io.windlass.edge.client.ClientOptions;
import io.windlass.server.chaos.Order;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

/** Pays over the binary protocol with the unmodified Java client. */
final class PackedCustomer implements Customer {
    private static final int INSUFFICIENT_FUNDS = 1_032;

    private final Context loop;
    private final Client client;
    private final Orders orders;
    private final History history;
    private final Map<String, Account> accounts = new HashMap<>();

    /** Connects to the nodes, which must all be running, and resolves the account handles. */
    PackedCustomer(Vertx vertx, ClientOptions options, Orders orders, History history) {
        this.loop = vertx.getOrCreateContext();
        this.orders = orders;
        this.history = history;
        this.client = on(() -> Client.connect(vertx, options)).await();
        on(() -> client.accounts(Orders.accounts())).await().forEach(account -> accounts.put(account.name(), account));
    }

    @Override
    public Wish next(Random random) {
        Order order = orders.next(random);
        return new Pay(order, history.newest(orders.partition(order)));
    }

    @Override
    public void close() {
        on(client::close).await();
    }

    private <T> Future<T> on(Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        loop.runOnContext(nothing -> action.get().onComplete(promise));
        return promise.future();
    }

    private Future<TransferResult> send(Order order) {
        return on(() -> client.transfer(
                UUID.fromString(order.id()), accounts.get(order.from()), accounts.get(order.to()), order.cents()));
    }

    private final class Pay implements Wish {
        private final Order order;
        private final long before;

        Pay(Order order, long before) {
            this.order = order;
            this.before = before;
        }

        @Override
        public boolean isWrite() {
            return true;
        }

        @Override
        public boolean ask() {
            try {
                TransferResult result = send(order).await();
                if (has(result, TransferResult.PENDING) || result.reason().equals("storage-full")) {
                    return false;
                }
                take(result);
                return true;
            } catch (ClientException notNow) {
                return false;
            }
        }

        private void take(TransferResult result) {
            boolean isDone = result.code() == 0;
            if (!isDone && result.code() != INSUFFICIENT_FUNDS) {
                history.odd(order, "code " + result.code());
                return;
            }
            Told told = new Told(
                    order,
                    Positions.of(result.partition(), result.sequence()),
                    isDone,
                    has(result, TransferResult.FROM_KNOWN) ? result.fromBalance() : Told.UNKNOWN,
                    has(result, TransferResult.TO_KNOWN) ? result.toBalance() : Told.UNKNOWN);
            history.take(told, before);
        }
    }

    private static boolean has(TransferResult result, int flag) {
        return (result.flags() & flag) != 0;
    }
}
