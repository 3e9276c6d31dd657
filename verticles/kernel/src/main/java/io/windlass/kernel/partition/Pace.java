package io.windlass.kernel.partition;

import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.partition.upkeep.Upkeep;
import io.windlass.kernel.ports.DelegatingListener;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.RecordedDigest;
import java.util.ArrayDeque;

/**
 * Applies back-pressure to replication and recovery while memory is full of rows that await
 * archiving, since the log is read faster than archive files are written.
 *
 * <p>While files cannot be made, one more piece of the log is let through after each attempt. So a
 * partition with little left to read starts on a full disk too.
 */
final class Pace extends DelegatingListener {
    private final Partition partition;
    private final Upkeep upkeep;
    private final Fetching fetching;
    private final PartitionObserver observer;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    /** Wraps {@code partition} as the listener of its consensus. */
    Pace(Partition partition, Upkeep upkeep, Fetching fetching, PartitionObserver observer) {
        super(partition);
        this.partition = partition;
        this.upkeep = upkeep;
        this.fetching = fetching;
        this.observer = observer;
        upkeep.whenFreed(this::goOn);
    }

    @Override
    public void pressure(DiskPressure pressure) {
        upkeep.room().onDisk(pressure);
    }

    @Override
    public void whenRoom(Runnable action) {
        if (upkeep.hasRoom(fetching::leaveAll) && !upkeep.isBehind()) {
            action.run();
        } else {
            waiting.add(action);
        }
    }

    /** Resumes after writing an archive file has succeeded or failed, or after a wait for cuts. */
    private void goOn() {
        partition.tick();
        // An action that waits again at once has to wait for the next attempt.
        for (int left = waiting.size(); left > 0 && !waiting.isEmpty() && upkeep.hasRoom(fetching::leaveAll); left--) {
            waiting.remove().run();
        }
    }

    @Override
    public void logCut() {
        observer.logCut();
    }

    @Override
    public void synced(long bytes, long nanos) {
        observer.synced(bytes, nanos);
    }

    @Override
    public void recorded(RecordedDigest last) {
        upkeep.expect(last);
    }
}
