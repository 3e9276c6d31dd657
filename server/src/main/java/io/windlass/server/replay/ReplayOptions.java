package io.windlass.server.replay;

import io.windlass.server.process.CommandNames;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of a replay.
 *
 * @param data the data directory of a node
 * @param to the moment whose balances are wanted
 * @param diff whether commands are decided again
 * @param verify whether only the checksums of sealed segments are checked
 * @param tenant whose balances are wanted
 */
record ReplayOptions(Path data, Optional<Instant> to, boolean diff, boolean verify, int tenant) {
    static final String USAGE =
            CommandNames.in(
                    "usage: scripts/replay [--data DIR] [--verify | --diff | --to TIME"
                            + " [--tenant N]],"
                            + " with a TIME such as 2026-11-22T09:00:00Z");

    private static final Instant NEVER = Instant.ofEpochSecond(Long.MAX_VALUE / 1_000_000_000);

    /** Reads the arguments; empty if they are wrong. */
    static Optional<ReplayOptions> of(List<String> arguments) {
        Path data = Path.of("data");
        Optional<Instant> to = Optional.empty();
        boolean diff = false;
        boolean verify = false;
        int tenant = 0;
        try {
            for (int i = 0; i < arguments.size(); i++) {
                switch (arguments.get(i)) {
                    case "--data" -> data = Path.of(arguments.get(++i));
                    case "--to" ->
                            to = Optional.of(OffsetDateTime.parse(arguments.get(++i)).toInstant());
                    case "--tenant" -> tenant = Integer.parseInt(arguments.get(++i));
                    case "--diff" -> diff = true;
                    case "--verify" -> verify = true;
                    default -> {
                        return Optional.empty();
                    }
                }
            }
        } catch (IndexOutOfBoundsException | DateTimeException | NumberFormatException wrong) {
            return Optional.empty();
        }
        return Stream.of(diff, verify, to.isPresent()).filter(isSet -> isSet).count() > 1
                ? Optional.empty()
                : Optional.of(new ReplayOptions(data, to, diff, verify, tenant));
    }

    /** The time after which events are not applied, in nanoseconds since 1970. */
    long untilNanos() {
        Instant end = to.filter(time -> time.isBefore(NEVER)).orElse(NEVER);
        return Math.max(0, end.getEpochSecond()) * 1_000_000_000 + end.getNano();
    }
}
