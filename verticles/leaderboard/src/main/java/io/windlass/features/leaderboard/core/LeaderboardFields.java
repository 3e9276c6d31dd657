package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.ScoreType;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.NumberKey;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The fields of the requests that report, read and revoke scores. Other requests are described records. */
public final class LeaderboardFields {
    public static final String INVALID_ID = "invalid-id";
    public static final String INVALID_POSITION = "invalid-position";
    public static final int SEASONS_MAX = 1 << 24;
    static final int LIMIT_MAX = 1_000;

    static final int RESET_CHARS_MAX = 1_000;
    private static final int NAME_CHARS_MAX = 64;

    /** The names and values of one score's metadata together, in UTF-8. */
    private static final int METADATA_BYTES_MAX = 1_024;

    private static final FieldType<Map<String, String>> TEXTS = FieldTypes.texts(16, 512);

    private static final FieldType<String> ID_TYPE = FieldTypes.name(INVALID_ID);
    private static final FieldType<Long> SCORE_TYPE = FieldTypes.whole(Long.MIN_VALUE, Long.MAX_VALUE);

    public static final Malformed TIE_NOT_SHARED =
            new Malformed(FieldType.INVALID_FIELD, "tie", "partition hash or range and backend redis need tie shared");

    public static final Field<String> NAME = Field.optional(
            "name", new Clearable<>(FieldTypes.words(NAME_CHARS_MAX)::read, "", "string", NAME_CHARS_MAX), "Ann");
    public static final Field<List<Profile.Text>> METADATA = Field.optional(
            "metadata", new Clearable<>(LeaderboardFields::metadata, List.of(), "object", 0), "{\"car\":\"red\"}");

    /** The cursor of the list of seasons: the first season of the page. */
    public static final Field<Long> SEASON_CURSOR =
            Field.optionalQuery("cursor", FieldTypes.digits(1, SEASONS_MAX), "1");

    public static final Field<Long> SEASON = Field.optionalQuery("season", FieldTypes.digits(1, SEASONS_MAX), "1");

    public static final Field<String> ID = Field.path("id", ID_TYPE, "chess");
    public static final Field<String> USER = Field.body("user", ID_TYPE, "u1");
    public static final Field<Number> SCORE =
            Field.optional("score", new FieldType.Alternative<>(new ScoreType()), "120");
    public static final Field<Number> DELTA = Field.optional("delta", new ScoreType(-Long.MAX_VALUE), "5");
    public static final Field<Long> SUBSCORE = Field.optional("subscore", SCORE_TYPE, "7");
    public static final Field<Long> REPORTED_SEASON =
            Field.optional("season", new FieldType.Alternative<>(FieldTypes.whole(1, SEASONS_MAX)), "1");
    public static final Field<String> EVENT_ID = Field.optional("event_id", ID_TYPE, "e1");

    /** The leaderboard id and, below, the user id under their Redis names. */
    public static final Field<String> KEY = Field.body("key", ID_TYPE, "chess");

    public static final Field<String> MEMBER = Field.body("member", ID_TYPE, "u1");
    public static final Field<String> USER_PATH = Field.path("user", ID_TYPE, "u1");
    public static final Field<String> USER_QUERY = Field.optionalQuery("user", ID_TYPE, "u1");
    public static final Field<Long> LIMIT = Field.optionalQuery("limit", FieldTypes.digits(1, LIMIT_MAX), "10");
    public static final Field<NumberKey> CURSOR = Field.optionalQuery("cursor", FieldTypes.cursor(), "10");
    public static final Malformed OFFSET_TOO_DEEP = new Malformed(
            FieldType.INVALID_FIELD,
            CURSOR.name(),
            "an offset reaches 10,000 members: begin without a cursor, once all nodes are upgraded");
    public static final Field<Long> SIDE = Field.optionalQuery("n", FieldTypes.digits(0, LIMIT_MAX / 2), "4");
    public static final Field<Long> TOP = Field.optionalQuery("top", FieldTypes.digits(0, LIMIT_MAX), "10");
    public static final Field<Long> AROUND = Field.optionalQuery("around", FieldTypes.digits(0, LIMIT_MAX / 2), "4");

    public static final Field<List<String>> USERS =
            Field.body("users", FieldTypes.list(ID_TYPE, LIMIT_MAX), "[\"u1\",\"u2\"]");

    /** The position of the first event to revoke. */
    public static final Field<Moment> FROM = Field.body("from", new PositionType(), "1:18");

    public static final Field<String> REASON = Field.body("reason", FieldTypes.words(500), "aimbot");

    private LeaderboardFields() {}

    public static NumberKey cursor(Request request) {
        return request.find(CURSOR).orElse(NumberKey.FIRST);
    }

    /** Whether a list goes by offsets: its cursor is from format 3. */
    public static boolean usesOffsets(Request request) {
        return request.find(CURSOR).map(NumberKey::isOffset).orElse(false);
    }

    /** The season of a list. A key begins with it, so that the list outlasts the season's end. */
    public static Optional<Long> listedSeason(Request request) {
        return cursor(request).numbers().stream().findFirst().or(() -> request.find(SEASON));
    }

    /** Parses a log position, {@code partition:sequence}, into a moment with time 0. */
    private static final class PositionType implements FieldType<Moment> {
        private static final Pattern PATTERN = Pattern.compile("^([0-9]{1,9}):([0-9]{1,18})$");

        @Override
        public Read<Moment> read(String name, Object raw) {
            Matcher found = PATTERN.matcher(raw instanceof String text ? text : "");
            return found.matches()
                    ? Read.good(new Moment(Integer.parseInt(found.group(1)), Long.parseLong(found.group(2)), 0))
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

    /** The type of a cron expression. */
    public static final class ResetType extends NamedType<String> {
        ResetType() {
            super(new Clearable<>(LeaderboardFields::reset, "", "string", RESET_CHARS_MAX));
        }
    }

    /** The type of the name of a time zone. */
    public static final class ZoneType extends NamedType<String> {
        ZoneType() {
            super(new Clearable<>(LeaderboardFields::zone, Cron.UTC, "string", 0));
        }
    }

    private static Read<String> reset(String name, Object raw) {
        return raw instanceof String text
                        && text.length() <= RESET_CHARS_MAX
                        && Cron.numbered(text).length() <= RESET_CHARS_MAX
                        && Cron.read(Cron.numbered(text)).isPresent()
                ? Read.good(Cron.numbered(text))
                : Read.bad(FieldType.INVALID_FIELD, name, name + " must be a cron expression, for example 0 0 1 * *");
    }

    private static Read<String> zone(String name, Object raw) {
        return raw instanceof String text && Cron.zone(text).isPresent()
                ? Read.good(text)
                : Read.bad(FieldType.INVALID_FIELD, name, name + " must be the name of a time zone");
    }

    private static Read<List<Profile.Text>> metadata(String name, Object raw) {
        return TEXTS.read(name, raw).then(texts -> {
            List<Profile.Text> all = new ArrayList<>();
            new TreeMap<>(texts).forEach((key, value) -> all.add(new Profile.Text(key, value)));
            int bytes = all.stream()
                    .mapToInt(one -> (one.name() + one.value()).getBytes(StandardCharsets.UTF_8).length)
                    .sum();
            return bytes <= METADATA_BYTES_MAX
                    ? Read.good(List.copyOf(all))
                    : Read.bad(
                            FieldType.INVALID_FIELD,
                            name,
                            name + " has more than " + METADATA_BYTES_MAX + " bytes of text");
        });
    }

    /**
     * A value that null sets to {@code cleared}.
     *
     * @param lengthMax the longest text for the schema, or 0
     */
    private record Clearable<T>(BiFunction<String, Object, Read<T>> reader, T cleared, String jsonType, int lengthMax)
            implements FieldType<T> {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public Read<T> read(String name, Object raw) {
            return raw == NULL ? Read.good(cleared) : reader.apply(name, raw);
        }

        @Override
        public Document schema() {
            return out -> {
                out.texts("type", List.of(jsonType, "null"));
                if (lengthMax > 0) {
                    out.number("maxLength", lengthMax);
                }
                if (jsonType.equals("object")) {
                    out.object("additionalProperties", value -> value.text("type", "string"));
                }
            };
        }
    }
}
