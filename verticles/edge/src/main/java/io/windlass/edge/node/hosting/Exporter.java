package io.windlass.edge.node.hosting;

import io.windlass.base.retry.Backoff;
import io.windlass.kernel.export.Advance;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.feature.ExportedFeature.NoticePage;
import io.windlass.kernel.partition.EventFeed;
import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends the committed events of a partition to a sink while this node leads the partition, one
 * frame at a time. The position of the sink is logged once a second at most; the next leader
 * resumes from there. A frame that the sink rejects is retried with exponential backoff. Used on
 * the partition's loop.
 */
final class Exporter {
    private static final long NOTE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Backoff BACKOFF = new Backoff(100, 5_000);

    /** The number of idle polls after which the sink's position is checked again. */
    private static final int IDLE_LOOKS = 10;

    /** A split waits this long for a frame that is on its way. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long EMPTY_PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long UNKNOWN = EventSink.UNKNOWN;

    private final EventSink sink;
    private final Loop loop;
    private final KnownLeader leadership;
    private long taken = UNKNOWN;

    /** The position that the sink should have. The events from there to {@link #taken} have no notices. */
    private long expected = UNKNOWN;

    /** The rows that the sink still needs in place of expired events. */
    private Optional<Supplier<NoticePage>> rows = Optional.empty();
    /** The end of the last frame that the sink has acknowledged to this leader. */
    private long acknowledged;

    private long sendingSinceNanos;
    private boolean isSending;
    private boolean isAwaited;
    private int failedSends;
    private int idleLooks;
    private int number;

    /** Whether the sink has not caught up since it was last asked for its position. */
    private boolean isBehind;

    private boolean isBusy;
    private boolean isNoting;
    private boolean hasEnded;

    Exporter(EventSink sink, Loop loop, KnownLeader leadership) {
        this.sink = sink;
        this.loop = loop;
        this.leadership = leadership;
    }

    /** Exports any new events, unless an export is in progress. */
    void look(Partition partition) {
        if (!isAwaited) {
            isAwaited = true;
            partition.committed(ExportFeature.ONLY).settleWith(() -> isSettled(partition));
        }
        long sent =
                Math.max(taken, Math.max(noted(partition), partition.events().expired()));
        number = partition.committed().partition();
        sink.lags(number, leadership.isHere() ? partition.committed().sequence() - sent : 0);
        if (!isBusy) {
            next(partition);
        } else if (partition.isPaused()) {
            noteAcknowledged(partition);
        }
    }

    /** Stops exporting, because the partition is stopping. */
    void end() {
        hasEnded = true;
        sink.lags(number, 0);
    }

    private void next(Partition partition) {
        if (hasEnded) {
            return;
        }
        isBusy = false;
        isSending = false;
        if (!leadership.isHere()) {
            taken = UNKNOWN;
            acknowledged = 0;
            return;
        }
        if (partition.isPaused() || !partition.isDivided()) {
            noteAcknowledged(partition);
        } else if (taken == UNKNOWN) {
            ask(partition, noted(partition));
        } else if (rows.isPresent()) {
            isBusy = true;
            partition.events().read(rows.get(), page -> sendRows(partition, page));
        } else if (taken < partition.committed().sequence()) {
            isBusy = true;
            isSending = true;
            sendingSinceNanos = System.nanoTime();
            partition.events().behind(taken, sink.takesBusinessEvents(), batch -> send(partition, batch));
        } else if (isBehind) {
            isBehind = false;
            sink.caughtUp(partition.committed().partition());
        } else if (++idleLooks > IDLE_LOOKS) {
            idleLooks = 0;
            ask(partition, taken);
        }
    }

    /** Asks the sink for its position and resumes from there. */
    private void ask(Partition partition, long noted) {
        isBusy = true;
        isBehind = true;
        sink.resume(
                partition.events().ancestry(),
                noted,
                known -> loop.execute(() -> {
                    taken = known == expected ? Math.max(taken, known) : known;
                    expected = known;
                    rows = sink.copiesRows() && taken < partition.events().expired()
                            ? partition.events().rows()
                            : Optional.empty();
                    next(partition);
                }));
    }

    /** The sink stays at its position, so that the next leader sends all rows again. With 0 it would notice no loss. */
    private void sendRows(Partition partition, NoticePage page) {
        rows = page.next();
        if (page.notices().isEmpty()) {
            loop.schedule(() -> next(partition), EMPTY_PAGE_NANOS);
            return;
        }
        Moment position = new Moment(partition.committed().partition(), Math.max(1, taken), 0);
        List<EventSink.Told> notices = page.notices().stream()
                .map(notice -> new EventSink.Told("", position, notice))
                .toList();
        send(partition, new EventFeed.Batch(notices, position.sequence()));
    }

    private void send(Partition partition, EventFeed.Batch batch) {
        if (batch.notices().isEmpty()) {
            taken = batch.last();
            // Other partitions wait until the inherited events are noted.
            if (partition.events().ancestry().partitionAt(noted(partition) + 1)
                    != partition.committed().partition()) {
                noteLater(partition);
            }
            next(partition);
            return;
        }
        sink.take(
                batch.notices(),
                isDone -> loop.execute(() -> {
                    if (isDone) {
                        taken = batch.last();
                        expected = batch.notices()
                                .get(batch.notices().size() - 1)
                                .moment()
                                .sequence();
                        acknowledged = taken;
                        failedSends = 0;
                        noteLater(partition);
                        next(partition);
                    } else {
                        isSending = false;
                        loop.schedule(() -> ask(partition, taken), BACKOFF.nanos(++failedSends));
                    }
                }));
    }

    private void noteLater(Partition partition) {
        if (!isNoting) {
            isNoting = true;
            loop.schedule(() -> note(partition), NOTE_NANOS);
        }
    }

    private void note(Partition partition) {
        isNoting = false;
        if (leadership.isHere() && taken != UNKNOWN) {
            partition.submit(ExportFeature.ONLY, new Advance(sink.number(), taken), done -> {});
            partition.tick();
        }
    }

    private long noted(Partition partition) {
        return partition.committed(ExportFeature.ONLY).reached(sink.number());
    }

    /** The children of a split go on from the logged position. */
    private void noteAcknowledged(Partition partition) {
        if (acknowledged > noted(partition)) {
            loop.execute(() -> {
                partition.submit(ExportFeature.ONLY, new Advance(sink.number(), acknowledged), done -> {});
                partition.tick();
            });
        }
    }

    private boolean isSettled(Partition partition) {
        return isSending ? System.nanoTime() - sendingSinceNanos > SETTLE_NANOS : acknowledged <= noted(partition);
    }
}
