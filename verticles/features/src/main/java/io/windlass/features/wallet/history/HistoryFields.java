package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.TimeType;
import java.util.List;
import java.util.function.Function;

/** The fields of questions about the past, and of lists. */
public final class HistoryFields {
    private static final int LIMIT_MAX = 1_000;
    private static final int LIMIT_DEFAULT = 100;
    private static final int CURSOR_CHARS_MAX = 1_024;
    private static final int PREFIX_CHARS_MAX = 256;
    private static final String TIME = "2026-11-22T09:00:00Z";

    public static final Field<Long> AT_TIME =
            Field.optionalQuery("at_time", new TimeType(FieldType.INVALID_FIELD), TIME);
    public static final Field<String> AT_POSITION = Field.optionalQuery(
            "at_position", FieldTypes.text("^[1-9][0-9]{0,8}:[0-9]{1,18}$", 28, FieldType.INVALID_FIELD), "1:18");
    public static final Field<Long> FROM =
            Field.optionalQuery("from", new TimeType(FieldType.INVALID_FIELD), "2026-11-01T00:00:00Z");
    public static final Field<Long> TO =
            Field.optionalQuery("to", new TimeType(FieldType.INVALID_FIELD), "2027-12-01T00:00:00Z");
    public static final Field<Long> LIMIT = Field.optionalQuery("limit", FieldTypes.digits(1, LIMIT_MAX), "100");
    public static final Field<String> ORDER =
            Field.optionalQuery("order", FieldTypes.choice(List.of("asc", "desc"), Function.identity()), "asc");
    public static final Field<String> CURSOR = Field.optionalQuery(
            "cursor", FieldTypes.text("^[A-Za-z0-9_-]+$", CURSOR_CHARS_MAX, FieldType.INVALID_FIELD), "AQ");
    public static final Field<String> PREFIX = Field.optionalQuery("prefix", FieldTypes.words(PREFIX_CHARS_MAX), "al");

    /** The cursor of the account list. */
    public static final Field<Long> ACCOUNTS_CURSOR =
            Field.optionalQuery("cursor", FieldTypes.digits(1, Long.MAX_VALUE), "1");

    /** The cursor of the list of holds: 63 bits in hexadecimal. */
    public static final Field<String> HOLDS_CURSOR =
            Field.optionalQuery("cursor", FieldTypes.text("^[0-7]?[0-9a-f]{1,15}$", 16, FieldType.INVALID_FIELD), "1");

    /** The cut after which the events begin. */
    public static final Field<String> FROM_CUT = Field.optionalQuery("from", EventCut.TEXT_OR_NOW, "1:1,2:44");

    /** The cursor of event and journal pages. */
    public static final Field<String> EVENTS_CURSOR = Field.optionalQuery("cursor", EventCut.BETWEEN, "1:1-1:5");

    /** The last event of each partition in a journal. */
    public static final Field<String> TO_CUT = Field.optionalQuery("to", EventCut.TEXT, "1:1");

    /** The last event of each partition in a trial balance. */
    public static final Field<String> AT_CUT = Field.optionalQuery("cut", EventCut.TEXT, "1:1");

    public static final Field<String> ACCOUNT =
            Field.optionalQuery("account_id", WalletFields.ACCOUNT_ID.type(), "alice");
    public static final Field<EventSelection> TYPES =
            Field.optionalQuery("types", EventTypes.NAMES, "transfer.succeeded");

    public static final Field<List<String>> ACCOUNT_IDS =
            Field.body("accounts", FieldTypes.list(WalletFields.ACCOUNT_ID.type(), LIMIT_MAX), "[\"alice\",\"bank\"]");
    public static final Field<List<String>> CUT = Field.optional("cut", EventCut.POSITIONS, "[\"1:4\"]");

    public static final Field<Long> AT_TIME_MEMBER =
            Field.optional("at_time", new TimeType(FieldType.INVALID_FIELD), TIME);

    private HistoryFields() {}

    /** The requested page size, or the default. */
    public static int limit(Request request) {
        return request.find(LIMIT).map(Long::intValue).orElse(LIMIT_DEFAULT);
    }
}
