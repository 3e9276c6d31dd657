package io.windlass.kernel.channel;

import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends the committed steps of a partition while this node leads it: one large run at a time to each
 * receiver, or a few small ones. Steps that are not in memory, as after a change of leader, are read from the log once
 * the receiver has said which it lacks. Used on the partition's loop.
 */
final class RunCourier<S extends ChannelState> {
    /** Further runs follow those in flight up to these bounds, so that they reach the receiver's next frame. */
    private static final int WINDOW_RUNS = 4;

    private static final int SMALL_RUN_BYTES = 16 << 10;

    private final RunFeature<S> feature;
    private final Carrier carrier;
    private final Clock clock;
    private final Map<Integer, Way> ways = new HashMap<>();

    RunCourier(RunFeature<S> feature, Carrier carrier, Clock clock) {
        this.feature = feature;
        this.carrier = carrier;
        this.clock = clock;
    }

    /** See {@link Courier#look}. */
    void look(Partition partition) {
        collect(partition);
        feature.runPeers(partition.committed(feature))
                .forEach(peer -> way(peer.partition()).goOn(partition, false));
    }

    /** Whether a run is in flight, or waits for its next attempt. */
    boolean isWaiting() {
        return ways.values().stream().anyMatch(way -> way.isResting);
    }

    private void collect(Partition partition) {
        partition.departures().forEach(one -> way(one.receiver()).queue.add(one.run()));
    }

    private Way way(int receiver) {
        return ways.computeIfAbsent(receiver, Way::new);
    }

    /** The deliveries to one receiver. */
    private final class Way {
        private final int receiver;
        private final RunQueue queue = new RunQueue();
        private long attempt;
        private int runsInFlight;

        /** The last step in flight, if a further run may follow it; else 0. */
        private long offered;

        private boolean isResting;
        private long restsUntil;

        Way(int receiver) {
            this.receiver = receiver;
        }

        /** {@code hasHeard} tells that the receiver has just said how far it is. */
        void goOn(Partition partition, boolean hasHeard) {
            if (!partition.isLeading()) {
                return;
            }
            if (isResting && clock.monotonicNanos() - restsUntil < 0) {
                if (offered > 0 && runsInFlight < WINDOW_RUNS) {
                    queue.after(offered).ifPresent(run -> send(partition, run, attempt));
                }
                return;
            }
            long sent = feature.runPeers(partition.committed(feature)).sent(receiver);
            if (sent <= queue.taken()) {
                isResting = false;
                return;
            }
            long own = nextAttempt();
            rest(Courier.PATIENCE_NANOS);
            Optional<Run> next = queue.next();
            if (next.isEmpty() && hasHeard) {
                read(partition, sent, own);
            } else {
                send(
                        partition,
                        next.orElseGet(() -> Run.empty(partition.committed().partition())),
                        own);
            }
        }

        /** Makes the replies to all runs in flight count for nothing but what they confirm. */
        private long nextAttempt() {
            runsInFlight = 0;
            offered = 0;
            return ++attempt;
        }

        private void send(Partition partition, Run run, long own) {
            runsInFlight++;
            offered = run.count() > 0 && run.bytes().length <= SMALL_RUN_BYTES ? run.last() : 0;
            carrier.carry(receiver, feature, List.of(feature.taking(run)), replies -> {
                long received =
                        replies.isEmpty() ? -1 : AnswerNumbers.of(replies.get(0).answer(), RunCommand.RECEIVED);
                queue.confirm(received);
                ended(partition, own, received >= run.last());
            });
        }

        private void read(Partition partition, long sent, long own) {
            Consumer<Run> onRead = run -> {
                if (own == attempt) {
                    queue.found(run);
                }
            };
            partition.ask(
                    feature,
                    new StepsInLog<>(queue.missing(sent), queue.taken(), onRead),
                    reply -> ended(partition, own, reply.isAccepted()));
        }

        private void ended(Partition partition, long own, boolean hasSucceeded) {
            if (own != attempt) {
                return;
            }
            if (hasSucceeded) {
                runsInFlight = Math.max(0, runsInFlight - 1);
                rest(Courier.PATIENCE_NANOS);
                isResting = runsInFlight > 0;
                collect(partition);
                goOn(partition, true);
            } else {
                nextAttempt();
                rest(Courier.PAUSE_NANOS);
            }
        }

        private void rest(long nanos) {
            isResting = true;
            restsUntil = clock.monotonicNanos() + nanos;
        }
    }
}
