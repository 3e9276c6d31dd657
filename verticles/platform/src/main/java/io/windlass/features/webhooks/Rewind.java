package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A request to send events again. */
record Rewind(
        Webhook.Id webhook,

        @Property(
                value = "The cut after which events are sent; partitions that it omits stay.",
                example = "1:1",
                max = Place.CUT_CHARS_MAX)
        Optional<String> position,

        @Property(value = "The time from which events are sent.", example = "2027-01-01T09:00:00Z")
        Optional<Long> startAtNanos) {
    private static final String PLACE = "[1-9][0-9]{0,8}:[0-9]{1,18}(\\.[1-9][0-9]{0,2})?";

    /** The response. */
    record Rewound(
            Webhook.Id webhook,

            @Property(value = "The cut after which every event is sent.", example = "1:1", max = Place.CUT_CHARS_MAX)
            String position)
            implements RecordDocument {}

    /** Finds the place before the first event at or after a time; without a time, the end of the log. */
    record FindPlace(Optional<Long> nanos) implements Lookup<Webhooks, Place> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<Place> found) {
            return new Finding.Traced<>(log -> {
                long sequence = nanos.map(time -> Math.max(log.oldest() - 1, log.until(time - 1)))
                        .orElse(now.sequence());
                return state -> Lookup.done(found, new Place(now.partition(), sequence, 0));
            });
        }
    }

    Read<Plan<Webhooks>> plan() {
        if (position.isPresent() == startAtNanos.isPresent()) {
            return Read.bad(FieldType.INVALID_FIELD, "position", "send either position or start_at");
        }
        List<String> texts = position.map(text -> List.of(text.split(",", -1))).orElse(List.of());
        if (!texts.stream().allMatch(text -> text.matches(PLACE))) {
            return Read.bad(FieldType.INVALID_FIELD, "position", "position must have the form 1:18,2:7");
        }
        List<Place> places = texts.stream().map(Place::of).toList();
        return Read.good(partitions -> places.isEmpty()
                ? Plan.readAll(partitions, new FindPlace(startAtNanos)).then(this::submit)
                : Plan.readAll(partitions, new FindEnds()).then(ends -> submit(places, ends)));
    }

    private Plan.Step<Webhooks, Answer> submit(List<Place> places, List<List<Place>> ends) {
        for (Place place : places) {
            if (ends.stream()
                    .flatMap(List::stream)
                    .noneMatch(end -> end.partition() == place.partition()
                            && end.earlier(place).equals(place))) {
                return Plan.refuse(new Malformed(
                        Malformed.UNKNOWN_POSITION,
                        "position",
                        "there is no event at " + place.text() + ": the newest are "
                                + Place.cut(ends.stream().map(own -> own.get(0)).toList())));
            }
        }
        return submit(places);
    }

    private Plan.Step<Webhooks, Answer> submit(List<Place> places) {
        return Plan.submit(Route.lowest(webhook.tenant()), new WebhooksCommand.RewindCursor(webhook, places));
    }

    /** Finds the end of a partition's log, and then those of its ancestors. */
    record FindEnds() implements Lookup<Webhooks, List<Place>> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<List<Place>> found) {
            return new Finding.Traced<>(log -> {
                List<Place> ends = new ArrayList<>(List.of(new Place(now.partition(), now.sequence(), 0)));
                log.ancestry()
                        .ends()
                        .forEach(end -> ends.add(new Place(log.ancestry().partitionAt(end), end, 0)));
                return state -> Lookup.done(found, ends);
            });
        }
    }
}
