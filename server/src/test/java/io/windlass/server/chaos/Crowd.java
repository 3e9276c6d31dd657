package io.windlass.server.chaos;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Many simultaneous clients, each of which retries one transfer until it is executed. */
final class Crowd {
    private final List<Order> refused = new ArrayList<>();
    private final List<Got> refusals = new ArrayList<>();
    private final Books books;

    Crowd(Books books) {
        this.books = books;
    }

    /** Sends all orders at once, waits for all answers, and records the final ones in the books. */
    void ask(Client http, List<Order> orders) {
        List<CompletableFuture<Got>> answers = new ArrayList<>();
        for (Order order : orders) {
            answers.add(http.startPost(Bodies.TRANSFER_PATH, order.body()));
        }
        refused.clear();
        for (int i = 0; i < orders.size(); i++) {
            Got got = answers.get(i).join();
            if (got.status() == 503) {
                refused.add(orders.get(i));
                refusals.add(got);
            } else {
                books.take(orders.get(i), got);
            }
        }
    }

    /** The orders that the node refused as overloaded in the last round. */
    List<Order> refused() {
        return List.copyOf(refused);
    }

    /** The overload refusals of all rounds. */
    List<Got> refusals() {
        return List.copyOf(refusals);
    }
}
