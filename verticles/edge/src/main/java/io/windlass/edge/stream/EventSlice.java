package io.windlass.edge.stream;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.PushedEvent;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** The next events of all partitions, merged by time as on a page. Used by one thread at a time. */
final class EventSlice<S> {
    /** Bounds the time for which one slice occupies a partition's loop. */
    static final int EVENTS_MAX = 256;

    private static final long WAIT_SECONDS = 5;

    private final Feature<S> feature;
    private final List<? extends Service.Frames> tails;
    private final IntPredicate isWanted;
    private final Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer;
    private final List<PushedEvent<S>> events = new ArrayList<>();
    private int[] tailOfEvent = new int[EVENTS_MAX];

    /** The events that have no template. */
    private int weight;

    EventSlice(
            Feature<S> feature,
            List<? extends Service.Frames> tails,
            IntPredicate isWanted,
            Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer) {
        this.feature = feature;
        this.tails = tails;
        this.isWanted = isWanted;
        this.preparer = preparer;
    }

    /**
     * Decodes events after {@code sequences}, which it advances, until they weigh {@link #EVENTS_MAX} or are {@code
     * eventsMax}. Returns whether the slice is full.
     */
    boolean read(long[] sequences, int eventsMax) {
        events.clear();
        weight = 0;
        tailOfEvent = tailOfEvent.length < eventsMax ? new int[eventsMax] : tailOfEvent;
        long[] times = new long[tails.size()];
        Arrays.setAll(times, tail -> tails.get(tail).timeNanos(sequences[tail] + 1));
        int room = eventsMax;
        while (room > 0 && weight < EVENTS_MAX) {
            int tail = earliest(times);
            if (times[tail] == Long.MAX_VALUE) {
                return false;
            }
            int count = tails.get(tail)
                    .read(feature, sequences[tail] + 1, Math.min(room, EVENTS_MAX), isWanted, logged -> {
                        tailOfEvent[events.size()] = tail;
                        PushedEvent<S> event = preparer.apply(logged);
                        weight += event.hasTemplate() ? 0 : 1;
                        events.add(event);
                    });
            room -= count;
            sequences[tail] += count;
            times[tail] = count == 0 ? Long.MAX_VALUE : tails.get(tail).timeNanos(sequences[tail] + 1);
        }
        return true;
    }

    private static int earliest(long[] times) {
        int earliest = 0;
        for (int i = 1; i < times.length; i++) {
            earliest = times[i] < times[earliest] ? i : earliest;
        }
        return earliest;
    }

    /** Waits while the partitions complete the events that need their rows; false if one is not readable. */
    boolean complete(PushedEvent.Audience audience) {
        Map<Integer, List<PushedEvent<S>>> byTail = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            if (!events.get(i).completeFromCache(audience)) {
                byTail.computeIfAbsent(tailOfEvent[i], any -> new ArrayList<>()).add(events.get(i));
            }
        }
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        byTail.forEach((tail, own) -> {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            results.add(done);
            tails.get(tail)
                    .withState(
                            feature,
                            rows -> RowNotFetchedException.readEach(own, event -> {
                                event.complete(rows, audience);
                                return event;
                            }),
                            done::complete);
        });
        return results.stream()
                .allMatch(done -> done.completeOnTimeout(false, WAIT_SECONDS, TimeUnit.SECONDS)
                        .join());
    }

    int size() {
        return events.size();
    }

    PushedEvent<S> event(int index) {
        return events.get(index);
    }

    int tail(int index) {
        return tailOfEvent[index];
    }
}
