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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/** The next events of all partitions, merged by time as on a page. Used on the stream thread. */
final class EventSlice<S> {
    /** Bounds the time for which one slice occupies a partition's loop. */
    private static final int EVENTS_MAX = 256;

    private static final long WAIT_SECONDS = 5;

    private final Feature<S> feature;
    private final List<Service.Tail> tails;
    private final Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer;
    private final List<PushedEvent<S>> events = new ArrayList<>();
    private final int[] tailOfEvent = new int[EVENTS_MAX];

    EventSlice(
            Feature<S> feature, List<Service.Tail> tails, Function<LoggedEvents.Logged<S>, PushedEvent<S>> preparer) {
        this.feature = feature;
        this.tails = tails;
        this.preparer = preparer;
    }

    /** Decodes events after {@code sequences}, which it advances. Returns whether the slice is full. */
    boolean read(long[] sequences) {
        events.clear();
        long[] times = new long[tails.size()];
        Arrays.setAll(times, tail -> tails.get(tail).timeNanos(sequences[tail] + 1));
        int room = EVENTS_MAX;
        while (room > 0) {
            int tail = earliest(times);
            if (times[tail] == Long.MAX_VALUE) {
                return false;
            }
            int count = tails.get(tail).read(feature, sequences[tail] + 1, room, logged -> {
                tailOfEvent[events.size()] = tail;
                events.add(preparer.apply(logged));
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
            if (!events.get(i).completeFromCache()) {
                byTail.computeIfAbsent(tailOfEvent[i], any -> new ArrayList<>()).add(events.get(i));
            }
        }
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        byTail.forEach((tail, own) -> results.add(complete(tails.get(tail), own, audience)));
        return results.stream().allMatch(EventSlice::await);
    }

    private CompletableFuture<Boolean> complete(
            Service.Tail tail, List<PushedEvent<S>> own, PushedEvent.Audience audience) {
        CompletableFuture<Optional<S>> state = new CompletableFuture<>();
        // Chained before the state arrives, so that it runs on the partition's loop.
        CompletableFuture<Boolean> result = state.thenApply(found -> {
            found.ifPresent(rows -> own.forEach(event -> event.complete(rows, audience)));
            return found.isPresent();
        });
        tail.withState(feature, state::complete);
        return result;
    }

    private static boolean await(CompletableFuture<Boolean> result) {
        try {
            return result.get(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException bug) {
            // Only pages can wait for the archived rows that an event from before a split may need.
            if (bug.getCause() instanceof RowNotFetchedException) {
                return false;
            }
            throw new IllegalStateException(bug);
        } catch (TimeoutException | InterruptedException late) {
            return false;
        }
    }

    /** Passes on each event with the index of its tail. */
    void forEach(ObjIntConsumer<PushedEvent<S>> receiver) {
        for (int i = 0; i < events.size(); i++) {
            receiver.accept(events.get(i), tailOfEvent[i]);
        }
    }
}
