package io.windlass.edge.locations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node receives the locations that it missed while it was away. */
class TrailCatchUpTest {
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final Id128 ANN = new Id128(1, 2);
    private static final Id128 BEN = new Id128(3, 4);

    @TempDir
    private Path place;

    private final Map<String, ReplicaLink.Receiver> network = new HashMap<>();
    private long nowNanos;

    @Test
    void whatCameMeanwhileIsFetchedFromANodeThatHasIt() throws IOException {
        try (TrailFiles b = files("b");
                TrailFiles c = files("c");
                TrailFiles a = files("a")) {
            // given a node that has everything, and one that is new
            for (int i = 1; i <= 5; i++) {
                add(c, ANN, i * DAY);
                add(c, BEN, i * DAY + 1);
            }
            node("b", b, List.of("a", "c"));
            node("c", c, List.of("a", "b"));
            // when
            nowNanos = 9 * DAY;
            TrailCatchUp late = node("a", a, List.of("b", "c"));
            late.begin(2 * DAY + 1);
            for (int turns = 0; turns < 4; turns++) {
                late.turn();
                nowNanos += DAY;
            }
            // then
            assertEquals(List.of(3 * DAY, 4 * DAY, 5 * DAY), times(a, ANN));
            assertEquals(4, times(a, BEN).size());
            assertEquals(List.of(), times(b, ANN));
        }
    }

    @Test
    void aStepThatHasComeTwiceIsReadOnce() throws IOException {
        try (TrailFiles files = files("a")) {
            add(files, ANN, DAY);
            add(files, ANN, DAY);
            add(files, ANN, DAY + 1);
            assertEquals(List.of(DAY, DAY + 1), times(files, ANN));
        }
    }

    private TrailFiles files(String node) {
        return new TrailFiles(place.resolve(node), 30);
    }

    /** A node that answers in parts of three records. */
    private TrailCatchUp node(String name, TrailFiles files, List<String> others) {
        TrailPeers peers = new TrailPeers(new Wire(name), others);
        TrailCatchUp catchUp =
                new TrailCatchUp(peers, () -> nowNanos, (from, since, onRead) -> part(files, from, since, onRead));
        peers.open(catchUp, (thing, step) -> add(files, thing, step.timeNanos()));
        return catchUp;
    }

    private static void part(TrailFiles files, TrailPlace from, long since, Consumer<Sink> onRead) {
        try {
            Sink answer = new Sink(0);
            files.follow(from, since, 3, (thing, step) -> TrailPeers.write(thing, step, answer))
                    .write(answer);
            onRead.accept(answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(TrailFiles files, Id128 thing, long timeNanos) {
        try {
            files.add(Map.of(thing, List.of(new Trails.Location(timeNanos, 7, 8))), Math.max(timeNanos, nowNanos));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Long> times(TrailFiles files, Id128 thing) throws IOException {
        List<Long> times = new ArrayList<>();
        files.read(thing, 0, 100 * DAY, 100).forEach(step -> times.add(step.timeNanos()));
        return times;
    }

    /** One end of a network that loses nothing. */
    private final class Wire implements ReplicaLink {
        private final String name;

        Wire(String name) {
            this.name = name;
        }

        @Override
        public void open(Receiver receiver) {
            network.put(name, receiver);
        }

        @Override
        public void send(String node, List<byte[]> message) {
            network.get(node).received(name, message.get(0));
        }

        @Override
        public boolean isReachable(String node) {
            return network.containsKey(node);
        }

        @Override
        public void close() {}
    }
}
