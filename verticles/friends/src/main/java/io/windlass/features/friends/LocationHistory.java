package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Timestamps;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.locations.Trails;
import java.util.List;
import java.util.Optional;

/**
 * Reads a user's location history as GeoJSON points (RFC 7946).
 *
 * @param toNanos the end of the time range, exclusive
 * @param countMax the page size; {@code next_from} starts the next page
 */
record LocationHistory(UserId id, long fromNanos, long toNanos, int countMax, Trails trails)
        implements Question<Friends> {
    static final Result RESULT = new Result(
            List.of(
                    Result.Member.of("type", Shapes.text("FeatureCollection")),
                    Result.Member.of("features", Shapes.list(point())),
                    Result.Member.of("next_from", Shapes.time()).orNull()),
            "application/geo+json");

    private static final Answer MOVING = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "the location history is on its way to a new replica: try again");

    private static final Answer UNREADABLE =
            new Unavailable(Unavailable.Reason.FAILED, "the location history cannot be read: see the node's log");

    @Override
    public Finding<Friends> ask(Friends committed, Moment now) {
        Optional<Trails> store = trails.of(new Trails.Thing(id.key(), id.tenant(), id.userId()));
        if (store.isEmpty()) {
            return new Finding.Found<>(MOVING);
        }
        return new Finding.Later<>(onAnswer ->
                store.get().read(id.key(), fromNanos, toNanos, countMax + 1, steps -> onAnswer.accept(answer(steps))));
    }

    private static Result point() {
        Result geometry = Result.of(
                Result.Member.of("type", Shapes.text("Point")),
                Result.Member.of(
                        "coordinates", new Result.Value(FieldTypes.list(new Scaled(7, -180, 180), 2), "[127.1,37.5]")));
        Result properties =
                Result.of(Result.Member.of("time", Shapes.time()), Result.Member.of("accuracy_m", Shapes.whole(0, 12)));
        return Result.of(
                Result.Member.of("type", Shapes.text("Feature")),
                Result.Member.of("geometry", new Result.One(geometry)),
                Result.Member.of("properties", new Result.One(properties)));
    }

    private Answer answer(Optional<List<Trails.Location>> steps) {
        return steps.map(found -> Answer.done(new Points(found, countMax))).orElse(UNREADABLE);
    }

    /** The locations as a collection of points. */
    private record Points(List<Trails.Location> steps, int countMax) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.text("type", "FeatureCollection");
            int end = end();
            out.list("features", steps.stream().limit(end).map(Point::new).toList());
            if (steps.size() > end) {
                out.text("next_from", Timestamps.format(steps.get(end).timeNanos()));
            } else {
                out.absent("next_from");
            }
        }

        /** Keeps points with equal timestamps on one page, because the cursor is a timestamp. */
        private int end() {
            if (steps.size() <= countMax) {
                return steps.size();
            }
            int end = countMax;
            while (end > 0
                    && steps.get(end - 1).timeNanos() == steps.get(countMax).timeNanos()) {
                end--;
            }
            return end == 0 ? countMax : end;
        }
    }

    private record Point(Trails.Location step) implements Document {
        private static final int PLACES = 7;

        @Override
        public void write(DocumentWriter out) {
            Coordinates place = Coordinates.ofPacked(step.place());
            out.text("type", "Feature");
            out.object("geometry", geometry -> {
                geometry.text("type", "Point");
                List<Long> both = List.of((long) place.longitudeUnits(), (long) place.latitudeUnits());
                geometry.decimals("coordinates", both, PLACES);
            });
            out.object("properties", properties -> {
                properties.text("time", Timestamps.format(step.timeNanos()));
                properties.number("accuracy_m", step.accuracyMetres());
            });
        }
    }
}
