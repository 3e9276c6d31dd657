package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Order;
import io.windlass.server.it.harness.Bodies;
import java.util.Optional;
import java.util.Random;

/**
 * A request by HTTP that moves or reserves money.
 *
 * @param order its id and amount as they will be logged
 * @param partition the partition that decides it
 * @param next the request that follows a success
 */
record Deal(String path, String body, Order order, int partition, Optional<Deal> next) {
    /** Short, so that no hold is left a minute after the end of a campaign. */
    private static final int HOLD_SECONDS = 10;

    /** A transfer; across partitions also one by TC/C, a reversal, a group or a hold. */
    static Deal draw(Orders orders, Random random) {
        Order order = orders.next(random);
        int partition = orders.partition(order);
        Deal transfer = of(Bodies.TRANSFER_PATH, order.body(), order, partition);
        return switch (orders.areAcross() ? random.nextInt(6) : 0) {
            case 1 -> of(Bodies.TRANSFER_PATH, with(order, "\"strategy\":\"tcc\""), order, partition);
            case 2 -> transfer.then(reversal(orders, order, orders.next(random).id()));
            case 3 -> group(orders, order, random);
            case 4 -> hold(orders, order, random);
            default -> transfer;
        };
    }

    private static Deal reversal(Orders orders, Order original, String id) {
        Order back = new Order(original.to(), original.from(), original.cents(), id);
        return of("/v1/transfers/" + original.id() + "/reverse", step(original, id), back, orders.partition(back));
    }

    private static Deal group(Orders orders, Order first, Random random) {
        String body = "{\"transaction_id\":\"%s\",\"legs\":[%s,%s,%s]}"
                .formatted(
                        first.id(),
                        first.leg(),
                        orders.next(random).leg(),
                        orders.next(random).leg());
        return of("/v1/transfers/group", body, first, orders.partition(first));
    }

    /** A hold that is captured, voided, or left to expire. */
    private static Deal hold(Orders orders, Order order, Random random) {
        int partition = orders.partition(order.from());
        Deal hold = of("/v1/holds", with(order, "\"expires_in\":" + HOLD_SECONDS), order, partition);
        Order end = new Order(
                order.from(), order.to(), order.cents(), orders.next(random).id());
        String path = "/v1/holds/" + order.id() + (random.nextBoolean() ? "/capture" : "/void");
        return random.nextInt(3) == 0 ? hold : hold.then(of(path, step(order, end.id()), end, partition));
    }

    private static Deal of(String path, String body, Order order, int partition) {
        return new Deal(path, body, order, partition, Optional.empty());
    }

    private Deal then(Deal second) {
        return new Deal(path, body, order, partition, Optional.of(second));
    }

    private static String with(Order order, String member) {
        return "{" + member + "," + order.body().substring(1);
    }

    private static String step(Order first, String id) {
        return "{\"from_account\":\"%s\",\"transaction_id\":\"%s\"}".formatted(first.from(), id);
    }
}
