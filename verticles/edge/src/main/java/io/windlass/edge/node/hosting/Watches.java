package io.windlass.edge.node.hosting;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Watch;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The watchers of one partition's rows. Used on its loop.
 *
 * <p>After a commit they are polled in batches of a few hundred. Each batch is followed by a pause
 * of three times its duration, so watchers use at most a quarter of the loop's time; changes in
 * between are coalesced.
 */
public final class Watches {
    private static final int PART = 250;
    private static final int REST = 3;
    private static final long PAUSE_NANOS = 20_000_000;
    private static final Answer NOTHING = Answer.done();

    private final Loop loop;
    private final Set<Open<?>> all = new LinkedHashSet<>();

    /** The watchers still to be polled in this round. */
    private final Queue<Open<?>> round = new ArrayDeque<>();

    /** The questions that wait for news, and must not outlast the replica. */
    private final Set<Runnable> waiting = new HashSet<>();

    /** Whether another round is needed. */
    private boolean isDue;

    private boolean isBusy;
    private long restsUntilNanos = System.nanoTime();

    Watches(Loop loop) {
        this.loop = loop;
    }

    /** Schedules a round after a commit, or to end the watchers of a stale replica. */
    public void committed(Partition partition) {
        isDue = !all.isEmpty();
        goOn(partition);
    }

    private void goOn(Partition partition) {
        if (isBusy || (!isDue && round.isEmpty())) {
            return;
        }
        isBusy = true;
        long rest = restsUntilNanos - System.nanoTime();
        if (rest > 0) {
            loop.schedule(() -> look(partition), rest);
        } else {
            loop.execute(() -> look(partition));
        }
    }

    /**
     * Registers a watcher. Any thread.
     *
     * @param onNews called on the partition's loop; an empty list means that the watcher has ended,
     *     since it threw an exception or the replica is stale
     * @param onLeft called on any thread when the watcher has ended because the replica has left
     */
    public <S> Watch add(
            PartitionVerticle verticle,
            Feature<S> feature,
            Watcher<S> watcher,
            Consumer<List<Document>> onNews,
            Runnable onLeft) {
        Open<S> open = new Open<>(verticle, feature, watcher, onNews, onLeft);
        open.next();
        return open;
    }

    /** Runs {@code onLeft} when the replica leaves; the result cancels that. */
    public Runnable awaitDeparture(Runnable onLeft) {
        waiting.add(onLeft);
        return () -> waiting.remove(onLeft);
    }

    /** Ends all watchers and waits, because the replica has left this node. */
    public void departed() {
        List.copyOf(waiting).forEach(Runnable::run);
        waiting.clear();
        all.forEach(Open::leave);
        all.clear();
        round.clear();
    }

    private void look(Partition partition) {
        if (round.isEmpty()) {
            isDue = false;
            round.addAll(all);
        }
        long begin = System.nanoTime();
        for (int i = 0; i < PART && !round.isEmpty(); i++) {
            round.remove().look(partition);
        }
        // Queued after this loop's writes to the clients, so that their time is included.
        loop.execute(() -> looked(partition, begin));
    }

    private void looked(Partition partition, long begin) {
        isBusy = false;
        long end = System.nanoTime();
        restsUntilNanos = end + REST * (end - begin);
        goOn(partition);
    }

    private final class Open<S> implements Watch {
        private final PartitionVerticle verticle;
        private final Feature<S> feature;
        private final Watcher<S> watcher;
        private final Consumer<List<Document>> onNews;
        private final Runnable onLeft;
        private final AtomicBoolean hasLeft = new AtomicBoolean();
        private volatile boolean hasRoom;
        private volatile boolean hasEnded;

        Open(
                PartitionVerticle verticle,
                Feature<S> feature,
                Watcher<S> watcher,
                Consumer<List<Document>> onNews,
                Runnable onLeft) {
            this.onLeft = onLeft;
            this.verticle = verticle;
            this.feature = feature;
            this.watcher = watcher;
            this.onNews = onNews;
        }

        /** Requests the next update; retries if the partition's mailbox is full. */
        @Override
        public void next() {
            hasRoom = true;
            if (!verticle.isLocal()) {
                leave();
            } else if (!verticle.send(this::join)) {
                loop.schedule(this::next, PAUSE_NANOS);
            }
        }

        private void leave() {
            hasEnded = true;
            if (hasLeft.compareAndSet(false, true)) {
                onLeft.run();
            }
        }

        private void join(Partition partition) {
            if (!verticle.isLocal()) {
                leave();
            }
            if (hasEnded) {
                return;
            }
            if (all.add(this)) {
                look(partition);
            } else {
                committed(partition);
            }
        }

        @Override
        public void end() {
            hasEnded = true;
            verticle.send(partition -> all.remove(this));
        }

        void look(Partition partition) {
            if (hasEnded) {
                all.remove(this);
            } else if (hasRoom && verticle.staleness().isStale()) {
                hasEnded = true;
                onNews.accept(List.of());
            } else if (hasRoom) {
                partition.ask(
                        feature,
                        (rows, now) -> {
                            look(rows);
                            return new Finding.Found<>(NOTHING);
                        },
                        done -> {});
            }
        }

        private void look(S rows) {
            try {
                List<Document> news = hasRoom ? feature.read(rows, () -> watcher.news(rows)) : List.of();
                if (!news.isEmpty()) {
                    hasRoom = false;
                    onNews.accept(news);
                }
            } catch (RowNotFetchedException missing) {
                throw missing;
            } catch (RuntimeException | Error exception) {
                InternalErrors.ROUTING.add(exception);
                hasEnded = true;
                onNews.accept(List.of());
            }
        }
    }
}
