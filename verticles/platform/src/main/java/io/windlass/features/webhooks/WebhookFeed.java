package io.windlass.features.webhooks;

import io.windlass.features.webhooks.WebhooksCommand.MoveCursor;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Moves the cursors of all webhooks through the log of one partition, on its leader. Cursors at the same place share a
 * read. One round runs at a time.
 */
public final class WebhookFeed {
    /** A cursor that passes only unwanted events is logged after so many. */
    private static final int UNLOGGED_MAX = 100_000;

    private static final int MOVE_CHARS_MAX = 32 * 1024;

    private final int index;
    private final Map<Long, Unlogged> unlogged = new HashMap<>();

    /** The webhooks whose logged place is known to lie in this log. */
    private final Set<Long> placed = new HashSet<>();

    private Optional<Answer> refusal = Optional.empty();
    private boolean hasMore;
    private boolean isWaiting;

    /** A subscription as it was read, and the place up to which the log has nothing for it. */
    private record Unlogged(Subscription read, Place place) {}

    /** {@code index} is that of the partition in its group. */
    public WebhookFeed(int index) {
        this.index = index;
    }

    /** Whether the last round has left events that another can take at once. */
    public boolean hasMore() {
        return hasMore;
    }

    /** Whether the last round has left a cursor before the end. */
    public boolean isWaiting() {
        return isWaiting;
    }

    /**
     * Moves each cursor that has room by one stretch.
     *
     * @param end the partition's newest event. The subscriptions are read later, so none misses an event up to it
     * @param copied finds, from the time of a webhook's creation, the sequence up to which format 3 has served it
     */
    public Plan<Webhooks> round(Moment end, LongFunction<Lookup<Webhooks, Long>> copied) {
        hasMore = false;
        isWaiting = false;
        refusal = Optional.empty();
        return partitions -> Plan.read(Route.at(0), new Subscription.FindAll(end.partition()))
                .then(all -> {
                    Set<Long> numbers = all.stream().map(Subscription::number).collect(Collectors.toSet());
                    unlogged.keySet().retainAll(numbers);
                    placed.retainAll(numbers);
                    List<Subscription> unplaced = all.stream()
                            .filter(one -> !placed.contains(one.number()))
                            .toList();
                    return Plan.each(
                                    unplaced,
                                    one -> alone(
                                            start(one, end, copied).then(place -> place(one, place, end, partitions))))
                            .then(() -> Plan.each(
                                    behind(all, end).entrySet(),
                                    same -> alone(feed(same.getKey(), same.getValue(), end, partitions))))
                            .map(answers -> refusal.orElse(Plan.OK));
                });
    }

    /** A refusal, such as that of a read of the archive, holds back no other cursor. */
    private Plan.Step<Webhooks, Answer> alone(Plan.Step<Webhooks, Answer> step) {
        return step.recover(why -> {
            refusal = Optional.of(why);
            return Plan.done(Plan.OK);
        });
    }

    private Plan.Step<Webhooks, Answer> place(Subscription one, Place start, Moment end, int partitions) {
        if (one.place().equals(Optional.of(start))) {
            placed.add(one.number());
            return Plan.done(Plan.OK);
        }
        isWaiting = true;
        return start.sequence() > end.sequence()
                ? Plan.done(Plan.OK)
                : Plan.submit(Route.at(0), move(one, partitions, start, end, 0, List.of()));
    }

    /** A restore can cut this log before a logged place. The events that reuse its sequences have later times. */
    private Plan.Step<Webhooks, Place> start(
            Subscription one, Moment end, LongFunction<Lookup<Webhooks, Long>> copied) {
        if (one.place().isPresent()) {
            return Plan.read(Route.at(index), new Rewind.FindPlace(one.end().map(seen -> seen.timeNanos() + 1)))
                    .map(one.place().get()::earlier);
        }
        return Plan.read(Route.at(0), new Subscription.FindCreation(one.number()))
                .then(nanos -> one.version() > 0
                        ? Plan.read(Route.at(index), new Rewind.FindPlace(Optional.of(nanos)))
                        : Plan.read(Route.at(index), copied.apply(nanos))
                                .map(sequence -> new Place(end.partition(), sequence, 0)));
    }

    /** The subscriptions that have events to read and room for them, by place. */
    private Map<Place, List<Subscription>> behind(List<Subscription> all, Moment end) {
        Map<Place, List<Subscription>> byPlace = new LinkedHashMap<>();
        for (Subscription one : all) {
            Optional<Place> place =
                    ahead(one).map(Unlogged::place).or(one::place).filter(at -> at.sequence() < end.sequence());
            if (place.isPresent() && one.room() > 0 && one.version() > 0 && placed.contains(one.number())) {
                byPlace.computeIfAbsent(place.get(), any -> new ArrayList<>()).add(one);
            } else {
                isWaiting |= place.isPresent();
            }
        }
        return byPlace;
    }

    private Optional<Unlogged> ahead(Subscription one) {
        return Optional.ofNullable(unlogged.get(one.number()))
                .filter(known -> known.read.version() == one.version()
                        && known.read.place().equals(one.place()));
    }

    private Plan.Step<Webhooks, Answer> feed(Place from, List<Subscription> readers, Moment end, int partitions) {
        boolean hasDerived = readers.stream().anyMatch(Subscription::wantsDerived);
        List<LogStretch> read = new ArrayList<>();
        Finding.Trace<Webhooks> trace = log -> LogStretch.read(log, from, end.sequence(), hasDerived)
                .andThen(stretch -> Lookup.done(read::add, stretch));
        return Plan.<Webhooks>ask(Route.at(index), (state, now) -> new Finding.Traced<>(trace))
                .then(() -> {
                    List<Subscription> moving = new ArrayList<>();
                    for (Subscription one : readers) {
                        if (isWorthLogging(one, read.get(0))) {
                            moving.add(one);
                        } else {
                            unlogged.put(
                                    one.number(), new Unlogged(one, read.get(0).end()));
                            hasMore |= read.get(0).end().sequence() < end.sequence();
                        }
                    }
                    return Plan.<Webhooks, Subscription, Answer>each(
                            moving, one -> alone(Plan.submit(Route.at(0), take(one, read.get(0), end, partitions))));
                })
                .map(answers -> Plan.OK);
    }

    /** The command that takes a subscription's events from a stretch. */
    private MoveCursor take(Subscription one, LogStretch stretch, Moment end, int partitions) {
        int share = Math.max(1, one.room() / partitions);
        List<LogMessage> messages = new ArrayList<>();
        Place to = stretch.end();
        int chars = 0;
        for (LogStretch.Row row : stretch.rows()) {
            if (!one.wants(row.event())) {
                continue;
            }
            if (messages.size() == share || chars >= MOVE_CHARS_MAX) {
                to = row.before().on(end.partition());
                break;
            }
            String data = JsonText.of(row.event().data());
            chars += data.length();
            messages.add(
                    new LogMessage(row.before(), row.timeNanos(), row.event().name(), data));
        }
        isWaiting |= to.sequence() < end.sequence();
        hasMore |= to.sequence() < end.sequence() && messages.size() < share;
        return move(one, partitions, to, end, stretch.expired(), messages);
    }

    /** A change of patterns counts, or the next leader would apply the new ones to events that the old have passed. */
    private boolean isWorthLogging(Subscription one, LogStretch stretch) {
        return stretch.expired() > 0
                || stretch.end().sequence() - one.place().orElseThrow().sequence() >= UNLOGGED_MAX
                || ahead(one)
                        .filter(known -> !known.read.wish().equals(one.wish()))
                        .isPresent()
                || stretch.rows().stream().anyMatch(row -> one.wants(row.event()));
    }

    private static MoveCursor move(
            Subscription one, int partitions, Place to, Moment end, long expired, List<LogMessage> messages) {
        return new MoveCursor(
                one.id(), one.number(), one.version(), partitions, one.place(), to, end, expired, messages);
    }
}
