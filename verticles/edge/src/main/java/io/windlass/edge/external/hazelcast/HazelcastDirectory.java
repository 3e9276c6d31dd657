package io.windlass.edge.external.hazelcast;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.node.hosting.Directory;
import io.windlass.edge.store.Daemons;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A leader directory that reads a local copy of the shared map, so lookups never block. A
 * background thread joins the cluster, synchronizes the copy periodically and rejoins after a
 * failure.
 */
public final class HazelcastDirectory implements Directory {
    private static final int PAUSE_MILLIS = 500;
    private static final int PAUSE_MILLIS_ALONE = 5_000;

    private final DirectorySettings settings;
    private final Map<Integer, Lead> known = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("directory"));
    private final EngineStatus status = new EngineStatus(
            "The Hazelcast directory of leaders is unreachable; the" + " node continues without it",
            "The Hazelcast directory of leaders is reachable again");
    private Optional<DirectoryMember> member = Optional.empty();
    private volatile int members;

    private HazelcastDirectory(DirectorySettings settings, MeterRegistry registry) {
        this.settings = settings;
        Gauge.builder("windlass.directory.members", () -> members)
                .description("Members of the directory of leaders that this node sees, with itself")
                .register(registry);
    }

    /** Starts joining in the background; without {@code settings}, returns an empty directory. */
    public static Directory start(Optional<DirectorySettings> settings, MeterRegistry registry) {
        if (settings.isEmpty()) {
            return NONE;
        }
        HazelcastDirectory directory = new HazelcastDirectory(settings.get(), registry);
        directory.thread.execute(directory::turn);
        return directory;
    }

    @Override
    public void stop() {
        thread.execute(() -> {
            leave();
            thread.shutdownNow();
        });
    }

    @Override
    public void announce(int partition, int term) {
        announce(partition, term, 0, List.of());
    }

    @Override
    public void announce(int partition, int term, long version, List<String> replicas) {
        known.merge(partition, new Lead(term, settings.node(), version, replicas), Lead::later);
    }

    @Override
    public List<String> replicas(int partition) {
        return Optional.ofNullable(known.get(partition)).map(Lead::replicas).orElse(List.of());
    }

    @Override
    public Optional<String> leader(int partition) {
        return members > 0 ? Optional.ofNullable(known.get(partition)).map(Lead::node) : Optional.empty();
    }

    /** Synchronizes once and schedules the next run, which handles its own exceptions. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void turn() {
        int pauseMillis = PAUSE_MILLIS;
        try {
            if (member.isEmpty()) {
                member = Optional.of(DirectoryMember.join(settings));
            }
            member.get().exchange(known);
            members = member.get().count();
            status.succeeded();
        } catch (Exception e) {
            leave();
            status.failed(e);
            pauseMillis = PAUSE_MILLIS_ALONE;
        }
        thread.schedule(this::turn, pauseMillis, TimeUnit.MILLISECONDS);
    }

    private void leave() {
        members = 0;
        member.ifPresent(DirectoryMember::leave);
        member = Optional.empty();
    }
}
