package io.windlass.kernel.log;

import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The group commit of all replicas on one Raft thread.
 *
 * <pre>
 *   the tasks that wait -> their messages leave together -> their logs are written -> one sync
 * </pre>
 *
 * <p>The end of a round is a task behind those that wait, so it adds no delay to a lone request, and a round grows with
 * the load. Messages leave first, so that a leader and its followers sync at the same time. Used on that thread.
 */
public final class RaftRounds {
    private final Loop loop;
    private final Consumer<Runnable> network;
    private final RaftJournal journal;
    private final Map<SegmentedLog, Consumer<Optional<Throwable>>> unsynced = new LinkedHashMap<>();
    private List<Runnable> outbox = new ArrayList<>();
    private boolean isOpen;

    /** {@code network} runs the sends of a round as one task, which makes one write for each peer. */
    public RaftRounds(Loop loop, Consumer<Runnable> network, RaftJournal journal) {
        this.loop = loop;
        this.network = network;
        this.journal = journal;
    }

    /** The rounds of a replica that has its thread to itself. */
    public static RaftRounds ofOneReplica(PartitionPorts ports) {
        return new RaftRounds(
                ports.raftLoop(),
                Runnable::run,
                new RaftJournal(ports.disk(), ports.entropy(), RaftJournal.Settings.OFF));
    }

    public RaftJournal journal() {
        return journal;
    }

    /** Sends a message that does not depend on the sync of this round. */
    public void send(Runnable message) {
        outbox.add(message);
        open();
    }

    /** Makes the staged frames of {@code log} durable with this round; {@code onDone} gets the failure, if any. */
    public void sync(SegmentedLog log, Consumer<Optional<Throwable>> onDone) {
        unsynced.put(log, onDone);
        open();
    }

    private void open() {
        if (!isOpen) {
            isOpen = true;
            loop.execute(this::end);
        }
    }

    private void end() {
        isOpen = false;
        if (!outbox.isEmpty()) {
            List<Runnable> messages = outbox;
            outbox = new ArrayList<>();
            network.accept(() -> messages.forEach(Runnable::run));
        }
        List<Consumer<Optional<Throwable>>> written = new ArrayList<>();
        unsynced.forEach((log, onDone) -> {
            try {
                log.writeAhead();
                written.add(onDone);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                onDone.accept(Optional.of(e));
            }
        });
        unsynced.clear();
        Optional<Throwable> failure = commit();
        written.forEach(onDone -> onDone.accept(failure));
    }

    private Optional<Throwable> commit() {
        try {
            journal.commit();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }
}
