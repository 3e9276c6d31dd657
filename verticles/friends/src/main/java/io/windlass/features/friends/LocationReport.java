package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.NameHolder;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A location reported by a device.
 *
 * @param user the user id; empty on a live connection, whose user is known
 * @param timeNanos the time in epoch nanoseconds; empty for now
 * @param accuracyMetres the accuracy, or 0 if unknown
 */
record LocationReport(Optional<String> user, Coordinates place, Optional<Long> timeNanos, int accuracyMetres)
        implements NameHolder {
    /** The history has 16 bits for it. Phones send a negative accuracy for an unknown one. */
    private static final int ACCURACY_MAX = 65_535;

    private static final Field<String> USER = FriendsFields.USER;
    private static final Field<Long> LATITUDE = Field.body("latitude", new Scaled(7, -90, 90), "37.5");
    private static final Field<Long> LONGITUDE = Field.body("longitude", new Scaled(7, -180, 180), "127.1");
    private static final Field<Long> TIME = Field.optional("time", new MomentType(), "2026-11-22T09:00:00Z");
    private static final Field<Long> ACCURACY =
            Field.optional("accuracy_m", new Scaled(0, Integer.MIN_VALUE, Integer.MAX_VALUE), "12");

    private static final List<Field<?>> FIELDS = List.of(LATITUDE, LONGITUDE, TIME, ACCURACY, USER);

    /** Reads the locations in the body of a request. */
    static final FieldType<LocationReport> TYPE = new Type(FIELDS);

    static final Field<List<LocationReport>> LOCATIONS = Field.body(
            "locations",
            FieldTypes.list(TYPE, FriendsFields.REPORTS_MAX),
            "[{\"user\":\"u1\",\"latitude\":37.5,\"longitude\":127.1}]");

    /** Reads the locations that a client sends for its own user. */
    static final FieldType<LocationReport> OWN = new Type(FIELDS.subList(0, FIELDS.size() - 1));

    @Override
    public List<String> names() {
        return user.stream().toList();
    }

    /** The sighting; a time in the future becomes {@code nowNanos}. */
    Sighting sighting(String name, long nowNanos) {
        return new Sighting(name, place, Math.min(nowNanos, timeNanos.orElse(nowNanos)));
    }

    /**
     * Reads reports.
     *
     * @param fields a prefix of {@link #FIELDS}
     */
    private record Type(List<Field<?>> fields) implements FieldType<LocationReport> {
        @Override
        public Read<LocationReport> read(String name, Object raw) {
            if (!(raw instanceof Map<?, ?> members)) {
                return Read.bad(INVALID_FIELD, name, name + " must be an object");
            }
            Object[] values = new Object[FIELDS.size()];
            int known = 0;
            for (int i = 0; i < fields.size(); i++) {
                Field<?> field = fields.get(i);
                Object value = members.get(field.name());
                known += members.containsKey(field.name()) ? 1 : 0;
                if (value == null || value.equals(FieldType.NULL)) {
                    if (field.missing().isPresent()) {
                        return new Read.Bad<>(field.missing().get());
                    }
                } else if (field.read(value) instanceof Read.Good<?> good) {
                    values[i] = good.value();

                } else {
                    return new Read.Bad<>(((Read.Bad<?>) field.read(value)).why());
                }
            }
            return known == members.size() ? Read.good(report(values)) : unknown(members);
        }

        private Read<LocationReport> unknown(Map<?, ?> members) {
            List<Object> names = new ArrayList<>(members.keySet());
            fields.forEach(field -> names.remove(field.name()));
            String first = names.get(0).toString();
            return Read.bad("unknown-field", first, "there is no field " + first);
        }

        private static LocationReport report(Object[] values) {
            Long accuracy = (Long) values[3];
            return new LocationReport(
                    Optional.ofNullable((String) values[4]),
                    new Coordinates(((Long) values[0]).intValue(), ((Long) values[1]).intValue()),
                    Optional.ofNullable((Long) values[2]),
                    accuracy == null ? 0 : Math.max(0, Math.min(ACCURACY_MAX, accuracy.intValue())));
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "object");
                out.object(
                        "properties",
                        properties -> fields.forEach(field ->
                                properties.object(field.name(), field.type().schema())));
                out.texts(
                        "required",
                        fields.stream()
                                .filter(field -> field.missing().isPresent())
                                .map(Field::name)
                                .toList());
            };
        }
    }
}
