package io.windlass.features.leaderboard.core;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields of requests to leaderboards, each declared once. */
public final class LeaderboardFields {
    public static final String INVALID_ID = "invalid-id";
    public static final String INVALID_POSITION = "invalid-position";
    static final int LIMIT_MAX = 1_000;
    private static final FieldType<String> ID_TYPE = FieldTypes.name(INVALID_ID);
    private static final FieldType<Long> SCORE_TYPE =
            FieldTypes.whole(Long.MIN_VALUE, Long.MAX_VALUE);

    public static final Field<String> NEW_ID = Field.body("id", ID_TYPE, "chess");
    public static final Field<Operator> OPERATOR =
            Field.optional(
                    "operator",
                    FieldTypes.choice(List.of(Operator.values()), Operator::word),
                    "incr");
    public static final Field<Tie> TIE =
            Field.optional("tie", FieldTypes.choice(List.of(Tie.values()), Tie::word), "first");

    public static final Field<String> RESET = Field.optional("reset", new ResetType(), "0 0 1 * *");

    /** Whether members are distributed over all partitions by the hash of the user id. */
    public static final Field<Boolean> PARTITION =
            Field.optional(
                    "partition",
                    FieldTypes.choice(
                            List.of(false, true), isSpread -> isSpread ? "hash" : "single"),
                    "single");

    /** Whether an external engine computes the ranks. */
    public static final Field<Boolean> BACKEND =
            Field.optional(
                    "backend",
                    FieldTypes.choice(
                            List.of(false, true), isOutside -> isOutside ? "redis" : "embedded"),
                    "embedded");

    public static final Field<Long> SEASON =
            Field.optionalQuery("season", FieldTypes.digits(1, 1 << 24), "1");

    public static final Field<String> ID = Field.path("id", ID_TYPE, "chess");
    public static final Field<String> USER = Field.body("user", ID_TYPE, "u1");
    public static final Field<Long> SCORE = Field.optional("score", SCORE_TYPE, "120");
    public static final Field<Long> DELTA =
            Field.optional("delta", FieldTypes.whole(-Long.MAX_VALUE, Long.MAX_VALUE), "5");
    public static final Field<Long> SUBSCORE = Field.optional("subscore", SCORE_TYPE, "7");
    public static final Field<String> EVENT_ID = Field.optional("event_id", ID_TYPE, "e1");

    /** The leaderboard id and, below, the user id under their Redis names. */
    public static final Field<String> KEY = Field.body("key", ID_TYPE, "chess");

    public static final Field<String> MEMBER = Field.body("member", ID_TYPE, "u1");
    public static final Field<String> USER_PATH = Field.path("user", ID_TYPE, "u1");
    public static final Field<String> USER_QUERY = Field.optionalQuery("user", ID_TYPE, "u1");
    public static final Field<Long> LIMIT =
            Field.optionalQuery("limit", FieldTypes.digits(1, LIMIT_MAX), "10");
    public static final Field<Long> CURSOR =
            Field.optionalQuery("cursor", FieldTypes.cursor(), "10");
    public static final Field<Long> SIDE =
            Field.optionalQuery("n", FieldTypes.digits(0, LIMIT_MAX / 2), "4");
    public static final Field<Long> TOP =
            Field.optionalQuery("top", FieldTypes.digits(0, LIMIT_MAX), "10");
    public static final Field<Long> AROUND =
            Field.optionalQuery("around", FieldTypes.digits(0, LIMIT_MAX / 2), "4");

    public static final Field<List<String>> USERS =
            Field.body("users", FieldTypes.list(ID_TYPE, LIMIT_MAX), "[\"u1\",\"u2\"]");

    /** The position of the first event to revoke. */
    public static final Field<Moment> FROM = Field.body("from", new PositionType(), "1:18");

    public static final Field<String> REASON =
            Field.body("reason", FieldTypes.words(500), "aimbot");

    private LeaderboardFields() {}

    /** Parses a log position, {@code partition:sequence}, into a moment with time 0. */
    private static final class PositionType implements FieldType<Moment> {
        private static final Pattern PATTERN = Pattern.compile("^([0-9]{1,9}):([0-9]{1,18})$");

        @Override
        public Read<Moment> read(String name, Object raw) {
            Matcher found = PATTERN.matcher(raw instanceof String text ? text : "");
            return found.matches()
                    ? Read.good(
                            new Moment(
                                    Integer.parseInt(found.group(1)),
                                    Long.parseLong(found.group(2)),
                                    0))
                    : Read.bad(INVALID_POSITION, name, name + " must have the form 1001:18");
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "string");
                out.text("pattern", PATTERN.pattern());
            };
        }
    }

    /** A cron expression, or null for no reset. */
    private static final class ResetType implements FieldType<String> {
        private static final int LENGTH_MAX = 1_000;

        @Override
        public Read<String> read(String name, Object raw) {
            if (raw == NULL) {
                return Read.good("");
            }
            return raw instanceof String text
                            && text.length() <= LENGTH_MAX
                            && Cron.read(text).isPresent()
                    ? Read.good(text)
                    : Read.bad(
                            INVALID_FIELD,
                            name,
                            name + " must be a cron expression, for example 0 0 1 * *");
        }

        @Override
        public Document schema() {
            return out -> {
                out.texts("type", List.of("string", "null"));
                out.number("maxLength", LENGTH_MAX);
            };
        }
    }
}
