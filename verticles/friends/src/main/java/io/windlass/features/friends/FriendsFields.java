package io.windlass.features.friends;

import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;

/** The fields of the requests that report and follow locations. Other requests are described records. */
final class FriendsFields {
    /** The international mile. */
    static final double METRES_PER_MILE = 1_609.344;

    private static final int MILES_PLACES = 3;

    /** About half the earth's circumference. */
    private static final int MILES_MAX = 12_500;

    static final int REPORTS_MAX = 1_000;
    private static final FieldType<String> NAME = FieldTypes.name(FieldType.INVALID_FIELD);

    static final Field<String> USER_ID = Field.path("user_id", NAME, "u1");

    /** The user of a live connection. */
    static final Field<String> WHO = Field.query("user", NAME, "u1");

    static final Field<String> USER = Field.body("user", NAME, "u1");
    static final Field<Long> MILES =
            Field.optionalQuery("miles", new Scaled(MILES_PLACES, 0, MILES_MAX).inQuery(), "5");

    private FriendsFields() {}

    /** Converts thousandths of a mile to metres. */
    static double metres(long miles) {
        return miles * METRES_PER_MILE / 1_000;
    }
}
