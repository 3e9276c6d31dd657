package io.windlass.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.disk.ClockNote;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.ports.NodeClock;
import io.windlass.server.backup.NodeStorage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node's clock, logs and meters what it holds back, and leaves its time for the next process. */
final class Timekeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Timekeeper.class);
    private static final long TURN_MILLIS = 200;
    private static final long NOTE_MILLIS = 60_000;
    private static final String CONFIRM = "If the system's time is right, POST /v1/cluster/clock ends the wait";

    private final NodeClock clock;
    private final ClockNote note;
    private final TaskLimit notes = TaskLimit.ofTimer();
    private long toldStepSeconds;
    private long toldGapSeconds;

    /** Call before anything is deleted by age. */
    Timekeeper(NodeClock clock, FileDisk disk, MeterRegistry registry) {
        this.clock = clock;
        this.note = new ClockNote(disk.root());
        note.read().or(() -> NodeStorage.restoredNanos(disk)).ifPresent(clock::resume);
        Gauge.builder("windlass.clock.step.seconds", () -> clock.stepNanos() / 1e9)
                .description("A step of the system's clock that the node has not taken")
                .register(registry);
        Gauge.builder("windlass.clock.gap.seconds", () -> clock.gapNanos() / 1e9)
                .description("The time that deletion by age leaves out, after a step of the clock or a long stop")
                .register(registry);
    }

    /** The timers end with Vert.x. */
    void start(Vertx vertx, Optional<PeerNetwork> peers) {
        vertx.setPeriodic(TURN_MILLIS, timer -> {
            clock.turn(
                    peers.map(PeerNetwork::clocksAhead).orElse(List.of()),
                    1 + peers.map(network -> network.others().size()).orElse(0));
            tell();
        });
        vertx.setPeriodic(
                0,
                NOTE_MILLIS,
                timer -> notes.tryStart(() -> vertx.executeBlocking(() -> note.write(clock.ageNanos()), false)));
    }

    private void tell() {
        long step = TimeUnit.NANOSECONDS.toSeconds(clock.stepNanos());
        if (step != toldStepSeconds && step != 0) {
            LOG.warn(
                    "the system's clock has stepped by {} s. The node keeps its own time until most nodes have the"
                            + " step, or alone for 5 minutes. {}",
                    step,
                    CONFIRM);
        } else if (step != toldStepSeconds) {
            LOG.info("the node has the system's time again");
        }
        long gap = TimeUnit.NANOSECONDS.toSeconds(clock.gapNanos());
        if (gap != toldGapSeconds && gap != 0) {
            LOG.warn("deletion by age waits for an hour to count the {} s of a clock step or a stop. {}", gap, CONFIRM);
        } else if (gap != toldGapSeconds) {
            LOG.info("deletion by age waits no more");
        }
        toldStepSeconds = step;
        toldGapSeconds = gap;
    }
}
