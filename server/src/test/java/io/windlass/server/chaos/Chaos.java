package io.windlass.server.chaos;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.windlass.base.client.Await;
import io.windlass.server.chaos.Finding.Kind;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Kills a server repeatedly while clients move money and one client misbehaves, and checks after
 * each kill that every answer is still valid. The seed determines the orders and the number of
 * answers before each kill; thread scheduling determines the rest.
 */
final class Chaos {
    private static final int ANSWERS_MIN = 50;
    private static final int ANSWERS_MORE = 600;
    private static final int SAMPLE = 25;
    private static final int START_KILLED_EVERY = 20;

    /** The optimizing compiler does not pay off in a server that lives for two seconds. */
    private static final String QUICK_COMPILER = "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1";

    private final Path data;
    private final long seed;
    private final Books books = new Books();
    private final Random random;
    private final List<Long> restartMillis = new ArrayList<>();
    private final int respPort;
    private int rudeActs;

    /** Prepares a run against a new server with this data directory. */
    Chaos(Path data, long seed) throws IOException {
        this.data = data;
        this.seed = seed;
        this.random = new Random(seed);
        this.respPort = Launch.freePort();
    }

    /**
     * Runs cycles until a fault is found; fails with an {@link AssertionError} where the server
     * does not start or answer.
     *
     * @param whenDone called after each cycle
     */
    void run(int cycles, Consumer<Chaos> whenDone) throws Exception {
        RunningServer server = launch().startReady();
        try (Load load = new Load(books, seed)) {
            load.openAccounts(server.client().plain());
            while (restartMillis.size() < cycles && findings().isEmpty()) {
                int cycle = restartMillis.size();
                List<Future<Order>> clients = load.start(server.client().plain(), cycle);
                try (RudeClient rude = new RudeClient(List.of(doors(server)), seed + cycle)) {
                    int more = ANSWERS_MIN + random.nextInt(ANSWERS_MORE);
                    awaitAnswers(books.size() + more, clients);
                    server.kill();
                    rudeActs += rude.acts();
                }
                findBugs(server);
                if (cycle % START_KILLED_EVERY == 1) {
                    killInTheMiddleOfTheStart();
                }
                server = restart();
                load.resolve(clients, server.client().plain());
                look(server.client().plain(), load);
                whenDone.accept(this);
            }
            Client last = server.client().plain();
            books.entries().parallelStream().forEach(entry -> stands(last, entry));
        } finally {
            server.close();
        }
    }

    /** The duration of each restart after a kill, in milliseconds. */
    List<Long> restartMillis() {
        return List.copyOf(restartMillis);
    }

    /** The number of orders that have an answer. */
    int answers() {
        return books.size();
    }

    /** The faults that were found. */
    List<Finding> findings() {
        return books.findings();
    }

    /** The number of segments of the log. */
    long segments() throws IOException {
        Path partition = data.resolve("partitions/1");
        if (!Files.isDirectory(partition)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(partition)) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    /** The number of invalid requests and connections that reached a running node. */
    int rudeActs() {
        return rudeActs;
    }

    private Launch launch() {
        return Launch.on(data)
                .with("log.segment.bytes=1048576")
                .with("resp.port=" + respPort)
                .withVariable(QUICK_COMPILER);
    }

    private Doors doors(RunningServer server) {
        Client http = server.client().plain();
        int binary = Integer.parseInt(http.get("/v1/info").expect(200).at("/binary_port"));
        return new Doors(http.base().getPort(), binary, respPort);
    }

    /** Notes every error that the node has logged: no request may cause one. */
    private void findBugs(RunningServer server) {
        server.stderr()
                .lines()
                .filter(line -> line.contains(" ERROR "))
                .forEach(line -> books.find(Kind.WRONG, "node", line));
    }

    private RunningServer restart() throws IOException {
        RunningServer server = launch().startReady();
        restartMillis.add(server.ageNanos() / 1_000_000);
        server.awaitError("replayed");
        if (!server.stderr().matches("(?s).*replayed \\d+ frames with \\d+ events in .*")) {
            throw new AssertionError("no word about the replay:\n" + server.stderr());
        }
        return server;
    }

    /**
     * Kills a starting server at once, then while it reads the log, then just before it is ready.
     */
    private void killInTheMiddleOfTheStart() throws IOException {
        launch().start().kill();
        for (String line : List.of("settings:", "replayed")) {
            try (RunningServer starting = launch().start()) {
                starting.awaitError(line);
                starting.kill();
            }
        }
    }

    private void awaitAnswers(int count, List<Future<Order>> clients) {
        Await.until(books::size, answered -> answered >= count);
        for (Future<Order> client : clients) {
            if (client.isDone()) {
                Order open = assertDoesNotThrow(() -> client.get());
                throw new AssertionError("a living server did not answer " + open);
            }
        }
    }

    private void look(Client http, Load load) {
        books.compare(Seen.of(http, books.accounts(), books.orders()));
        List<Entry> all = new ArrayList<>(books.entries());
        int newest = Math.max(0, all.size() - SAMPLE);
        List<Entry> older = all.subList(0, newest);
        Collections.shuffle(older, random);
        List<Entry> some = new ArrayList<>(all.subList(newest, all.size()));
        some.addAll(older.subList(0, Math.min(SAMPLE, older.size())));
        some.forEach(entry -> stands(http, entry));
        try (Teller teller = load.teller(http)) {
            some.stream()
                    .filter(entry -> Teller.takes(entry.order()))
                    .forEach(entry -> standsPacked(teller, entry.order()));
        }
    }

    /** Checks over the binary port that a repeated order gets its first answer. */
    private void standsPacked(Teller teller, Order order) {
        Optional<Got> again = teller.answer(order, teller.start(order));
        again.ifPresent(got -> books.take(order, got));
        if (!again.map(Got::isReplay).orElse(false)) {
            books.find(Kind.LOST, order.id(), "was executed again or not at all: " + again);
        }
    }

    /**
     * Checks that a repeated order gets its first answer, and its id with another amount does not.
     */
    private void stands(Client http, Entry entry) {
        Order order = entry.order();
        Got again = http.post(Bodies.TRANSFER_PATH, order.body());
        books.take(order, again);
        if (!again.isReplay()) {
            books.find(Kind.LOST, order.id(), "was executed again: " + again.body());
        }
        if (entry.position() % 8 == 0) {
            Order other = new Order(order.from(), order.to(), order.cents() + 1, order.id());
            Got mismatch = http.post(Bodies.TRANSFER_PATH, other.body());
            if (mismatch.status() != 422 || !mismatch.at("/code").equals("idempotency-mismatch")) {
                books.find(Kind.WRONG, order.id(), "with another amount: " + mismatch.body());
            }
            Got found = http.get("/v1/transfers/" + order.id() + "?from_account=" + order.from());
            if (!found.at("/position").equals(entry.answer().at("/position"))) {
                books.find(Kind.LOST, order.id(), "is shown as " + found.body());
            }
        }
    }
}
