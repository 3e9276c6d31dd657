package io.windlass.perf.bench;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Subject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench nights}. */
@Command(
        name = "nights",
        description = "Loads two years of rates for hotels of 20 room types, then starts the node again.",
        mixinStandardHelpOptions = true)
final class NightsCommand implements Runnable {
    private static final int TYPES = 20;
    private static final int DAYS = 730;

    /** A request takes 4,000 nights. */
    private static final int TYPES_AT_ONCE = 5;

    private static final String HOTEL = "{\"name\":\"Bench\",\"currency\":\"USD\"}";
    private static final String TYPE = "{\"name\":\"Room\",\"guests\":2,\"rate\":\"100\",\"rooms\":10}";

    @Option(names = "--hotels", paramLabel = "N", description = "hotels (${DEFAULT-VALUE})")
    private int hotels = 500;

    private final LocalDate first = LocalDate.now(ZoneOffset.UTC);

    @Override
    public void run() {
        try (Scratch scratch = Scratch.make()) {
            Figures figures = new Figures().number("nights", (long) hotels * TYPES * DAYS);
            String offered;
            long start = System.nanoTime();
            try (Subject subject = Subject.startIn(scratch.path())) {
                figures.number("empty_start_s", (System.nanoTime() - start) / 1e9);
                load(subject, figures);
                offered = offer(subject);
            }
            start = System.nanoTime();
            try (Subject subject = Subject.startIn(scratch.path())) {
                if (!offer(subject).equals(offered)) {
                    throw new BenchException("the node has other rates after its start");
                }
                figures.number("start_s", (System.nanoTime() - start) / 1e9).print(System.out);
            }
        }
    }

    private String offer(Subject subject) {
        return subject.get(path(hotels - 1) + "/availability?from=" + first + "&to=" + first.plusDays(3));
    }

    private void load(Subject subject, Figures figures) {
        long before = subject.tableBytes();
        long start = System.nanoTime();
        int parts = TYPES / TYPES_AT_ONCE;
        try (Load line = Load.connect(subject, 1, 16)) {
            send(line, hotels, i -> Http.request("PUT", path(i), HOTEL));
            send(line, hotels * TYPES, i -> Http.request("PUT", path(i / TYPES) + "/room-types/t" + i % TYPES, TYPE));
            send(line, hotels * parts, i -> Http.request("POST", path(i / parts) + "/inventory", rates(i % parts)));
        }
        figures.number("load_s", (System.nanoTime() - start) / 1e9)
                .number("bytes_per_night", (double) (subject.tableBytes() - before) / hotels / TYPES / DAYS);
        subject.addMemoryTo(figures);
    }

    private static String path(int hotel) {
        return "/v1/hotels/h" + hotel;
    }

    private String rates(int part) {
        return IntStream.range(part * TYPES_AT_ONCE, (part + 1) * TYPES_AT_ONCE)
                .mapToObj(type -> new JsonObject()
                        .put("room_type", "t" + type)
                        .put("from", first.toString())
                        .put("to", first.plusDays(DAYS).toString())
                        .put("rate", "120")
                        .encode())
                .collect(Collectors.joining(",", "{\"changes\":[", "]}"));
    }

    private static void send(Load line, int count, IntFunction<Buffer> requests) {
        Script script = new NumberedScript(count, number -> requests.apply((int) number));
        if (line.all(script).accepted() != count) {
            throw new BenchException("the node has refused hotels or rates: it needs a larger heap");
        }
    }
}
