package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Order;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Pays and reads balances over HTTP. If a node times out or is unavailable, the request is repeated
 * at the next node.
 */
final class WebCustomer implements Customer {
    private static final Duration PATIENCE = Duration.ofMillis(700);
    private static final int LOOK_EVERY = 5;
    private static final int STRONG_EVERY = 3;
    private static final int MOVE_EVERY = 50;
    private static final int INQUIRE_EVERY = 4;

    private final HttpClient http;
    private final List<URI> nodes;
    private final Orders orders;
    private final History history;
    private int node;
    private int paid;
    private final Map<Integer, Long> seen = new HashMap<>();
    private Optional<Deal> following = Optional.empty();

    /** Begins at one of the nodes. */
    WebCustomer(HttpClient http, List<URI> nodes, int node, Orders orders, History history) {
        this.http = http;
        this.nodes = nodes;
        this.node = node;
        this.orders = orders;
        this.history = history;
    }

    /** Creates an HTTP client that customers may share. */
    static HttpClient http() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(PATIENCE)
                .build();
    }

    @Override
    public Wish next(Random random) {
        if (random.nextInt(MOVE_EVERY) == 0) {
            node = random.nextInt(nodes.size());
        }

        if (random.nextInt(LOOK_EVERY) > 0) {
            Deal deal = following.orElseGet(() -> Deal.draw(orders, random));
            following = Optional.empty();
            return new Pay(deal, history.newest(deal.partition()));
        }
        List<String> accounts = orders.unstriped();
        String account = accounts.get(random.nextInt(accounts.size()));
        boolean isStrong = random.nextInt(STRONG_EVERY) == 0;
        int partition = orders.partition(account);
        return new See(account, isStrong, isStrong ? history.newest(partition) : seen.getOrDefault(partition, 0L));
    }

    /** Records the balance that a node now shows for an account. */
    static void look(Client node, String account, History history) {
        Got got = node.get("/v1/accounts/" + account + "/balance?consistency=eventual")
                .expect(200);
        history.take(new Look(account, cents(got, "/posted"), Positions.of(got.at("/position"))), 0);
    }

    /** Sends a request; if the node has no answer, returns empty and moves on to the next node. */
    private Optional<Got> send(String path, HttpRequest.Builder request) {
        HttpRequest complete =
                request.uri(nodes.get(node).resolve(path)).timeout(PATIENCE).build();
        try {
            HttpResponse<String> response = http.send(complete, HttpResponse.BodyHandlers.ofString());
            Got got = new Got(response.statusCode(), response.headers(), response.body());
            boolean isForLater = got.status() > 500 || got.status() == 429 || got.status() == 202;
            if (!isForLater) {
                return Optional.of(got);
            }
        } catch (IOException e) {
            // The connection broke, or the time is up.
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        node = (node + 1) % nodes.size();
        return Optional.empty();
    }

    /** Asks a node for an acknowledged transfer, without a position. The customer does not wait for the answer. */
    private void inquire(URI other, Order order) {
        URI path = other.resolve("/v1/transfers/" + order.id() + "?from_account=" + order.from());
        var _ = http.sendAsync(HttpRequest.newBuilder(path).build(), HttpResponse.BodyHandlers.discarding())
                .thenAccept(answer -> history.inquired(order, other, answer.statusCode()));
    }

    private static long cents(Got got, String member) {
        return Told.cents(got.json().at(member).asText());
    }

    private final class Pay implements Wish {
        private final Deal deal;
        private final Order order;
        private final long before;

        Pay(Deal deal, long before) {
            this.deal = deal;
            this.order = deal.order();
            this.before = before;
        }

        @Override
        public boolean isWrite() {
            return true;
        }

        @Override
        public boolean ask() {
            Optional<Got> answer = send(
                    deal.path(),
                    HttpRequest.newBuilder()
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(deal.body())));
            answer.ifPresent(this::take);
            return answer.isPresent();
        }

        private void take(Got got) {
            boolean isDone = got.status() == 200 || got.status() == 201;
            if (isDone) {
                following = deal.next();
                if (deal.path().equals(Bodies.TRANSFER_PATH) && paid++ % INQUIRE_EVERY == 0) {
                    nodes.forEach(other -> inquire(other, order));
                }
            } else if (got.at("/code").equals("hold-expired")) {
                return;
            }
            if (!isDone && !got.at("/code").equals("insufficient-funds")) {
                history.odd(order, got.status() + " " + got.body());
                return;
            }
            long position = Positions.of(got.at("/position"));
            seen.merge(Positions.partition(position), position, Math::max);
            Told told = new Told(order, position, isDone, cents(got, "/from_balance"), cents(got, "/to_balance"));
            history.take(told, before);
        }
    }

    private final class See implements Wish {
        private final String account;
        private final boolean isStrong;
        private final long wanted;

        See(String account, boolean isStrong, long wanted) {
            this.account = account;
            this.isStrong = isStrong;
            this.wanted = wanted;
        }

        @Override
        public boolean isWrite() {
            return false;
        }

        @Override
        public boolean ask() {
            HttpRequest.Builder request = HttpRequest.newBuilder();
            if (!isStrong) {
                request.header("Windlass-Position", orders.partition(account) + ":" + Positions.sequence(wanted));
            }
            String path = "/v1/accounts/" + account + "/balance";
            Optional<Got> answer = send(isStrong ? path + "?consistency=strong" : path, request);
            answer.ifPresent(this::take);
            return answer.isPresent();
        }

        private void take(Got got) {
            got.expect(200);
            long position = Positions.of(got.at("/position"));
            seen.merge(Positions.partition(position), position, Math::max);
            history.take(new Look(account, cents(got, "/posted"), position), wanted);
        }
    }
}
