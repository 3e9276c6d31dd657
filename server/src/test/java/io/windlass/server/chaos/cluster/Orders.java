package io.windlass.server.chaos.cluster;

import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.chaos.Order;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The transfers of a campaign: a bank pays and is paid, and customers may have too little.
 * Thread-safe.
 */
final class Orders {
    private static final int CUSTOMERS = 12;
    private static final int CENTS_MAX = 5_000;
    private static final String BANK = "bank";

    private final AtomicLong numbers = new AtomicLong();
    private final long run;
    private final int partitions;

    /** Creates orders whose ids are unique to {@code run}. */
    Orders(long run, int partitions) {
        this.partitions = partitions;
        this.run = run;
    }

    /** The ids of all accounts. */
    static List<String> accounts() {
        return Stream.concat(Stream.of(BANK), IntStream.range(0, CUSTOMERS).mapToObj(Orders::customer))
                .toList();
    }

    /**
     * The accounts that live in a single partition; with several partitions the bank is striped.
     */
    List<String> unstriped() {
        return accounts().subList(partitions == 1 ? 0 : 1, CUSTOMERS + 1);
    }

    /** Whether money may cross between partitions. */
    boolean areAcross() {
        return partitions > 1;
    }

    /** The partition of an account's id. */
    int partition(String account) {
        return 1 + Slots.partitionIndex(Slots.of(0, account), partitions);
    }

    /** The partition that decides an order. */
    int partition(Order order) {
        return partition(order.from().equals(BANK) ? order.to() : order.from());
    }

    /** Opens all accounts. */
    void open(Client http) {
        if (areAcross()) {
            http.post("/v1/cluster/format", "{}").expect(200);
        }
        for (String account : accounts()) {
            String kind = account.equals(BANK) ? "external" : "customer";
            http.put("/v1/accounts/" + account, Bodies.account(kind)).expect(201);
        }
    }

    /** Draws a new order. */
    Order next(Random random) {
        int to = random.nextInt(CUSTOMERS);
        int from = (to + 1 + random.nextInt(CUSTOMERS - 1)) % CUSTOMERS;
        int dice = random.nextInt(6);
        return new Order(
                dice == 0 ? BANK : customer(from),
                dice == 1 ? BANK : customer(to),
                1 + random.nextInt(CENTS_MAX),
                new UUID(run, numbers.incrementAndGet()).toString());
    }

    private static String customer(int number) {
        return "customer-" + number;
    }
}
