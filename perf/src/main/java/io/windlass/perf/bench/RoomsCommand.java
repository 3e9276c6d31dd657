package io.windlass.perf.bench;

import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench rooms}. */
@Command(
        name = "rooms",
        description = "Drafts of one night of a hotel; with --clients, a race for its last rooms.",
        mixinStandardHelpOptions = true)
final class RoomsCommand implements Runnable {
    private static final int MANY = 1_000_000;
    private static final String NIGHT =
            "\"room_type\":\"double\",\"check_in\":\"2030-01-01\",\"check_out\":\"2030-01-02\","
                    + "\"hold_seconds\":3600,\"guest\":{\"name\":\"Ann Lee\"}}";

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "want a room once each, all at the same time; 0 measures a rate")
    private int clients;

    @Option(names = "--rooms", paramLabel = "N", description = "rooms that such clients can get (${DEFAULT-VALUE})")
    private int rooms = 110;

    @Override
    public void run() {
        target.measure(clients > 0 ? this::race : this::measure);
    }

    private Figures measure(Subject subject) {
        String hotel = "hot-" + System.currentTimeMillis();
        open(subject, hotel, MANY);
        try (Load line = Load.connect(subject, load.connections, load.inFlight)) {
            Stretch stretch = Stretch.run(
                    (pace, nanos) -> line.run(drafts(hotel, Long.MAX_VALUE), pace, nanos), load, 1, subject);
            return stretch.figures("reservations_per_s");
        }
    }

    /** The same race for other rooms goes first, since a new process compiles for a while. */
    private Figures race(Subject subject) {
        open(subject, "warm-up", rooms);
        open(subject, "last", rooms);
        int lines = Math.min(load.connections, clients);
        try (Load line = Load.connect(subject, lines, clients / lines)) {
            for (int i = 0; i < load.warmup; i++) {
                line.all(drafts("warm-up", clients));
            }
            Tally tally = line.all(drafts("last", clients));
            return new Figures()
                    .number("clients", clients)
                    .number("rooms", rooms)
                    .number("sold", tally.accepted())
                    .number("refused", tally.rejected())
                    .number("errors", tally.errors())
                    .latencies(tally.latencies());
        }
    }

    private static void open(Subject subject, String hotel, int count) {
        String base = "/v1/hotels/" + hotel;

        subject.send("PUT", base, "{\"name\":\"Bench\",\"currency\":\"USD\",\"overbooking_percent\":0}");
        subject.send(
                "PUT",
                base + "/room-types/double",
                "{\"name\":\"Double\",\"guests\":2,\"rate\":\"100\",\"rooms\":" + count + "}");
    }

    /** Drafts of one room each. */
    private static Script drafts(String hotel, long count) {
        Buffer request = Http.request("POST", "/v1/reservations/draft", "{\"hotel_id\":\"" + hotel + "\"," + NIGHT);
        return new NumberedScript(count, number -> request.copy());
    }
}
