package io.windlass.features.wallet.ledger;

import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The fields of the requests that open accounts and move money. Other requests are described records. */
public final class WalletFields {
    public static final String INVALID_ID = "invalid-id";
    public static final String METADATA_TOO_LARGE = "metadata-too-large";

    private static final FieldType<String> ID_TYPE = FieldTypes.name(INVALID_ID);
    private static final FieldType<String> KNOWN_CODE_TYPE =
            FieldTypes.token("A-Z", "A-Z0-9", 3, 12, Amounts.UNKNOWN_CURRENCY);
    private static final int REASON_MAX = 200;
    private static final long HOLD_SECONDS_MAX = 3_650 * 86_400L;

    public static final Field<String> ACCOUNT_ID = Field.path("account_id", ID_TYPE, "alice");
    public static final Field<String> CURRENCY = Field.body("currency", KNOWN_CODE_TYPE, "USD");
    public static final Field<AccountKind> KIND =
            Field.nullable("kind", FieldTypes.choice(List.of(AccountKind.values()), AccountKind::word), "customer");
    public static final Field<String> OPENING_LIMIT = Field.nullable("overdraft_limit", Amounts.text(), "100.00");
    public static final Field<Boolean> AFFINITY = Field.nullable("affinity", FieldTypes.flag(), "true");
    public static final Field<Boolean> STRIPED = Field.nullable("striped", FieldTypes.flag(), "true");
    public static final Field<Metadata> METADATA = Field.nullable("metadata", new MetadataType(), "{\"team\":\"red\"}");

    public static final Field<String> FROM = Field.body("from_account", ID_TYPE, "bank");
    public static final Field<String> TO = Field.body("to_account", ID_TYPE, "alice");
    public static final Field<String> AMOUNT = Field.body("amount", Amounts.text(), "25.00");
    public static final Field<String> TRANSACTION_ID = id("t-1");
    public static final Field<String> DESCRIPTION =
            Field.nullable("description", FieldTypes.words(REASON_MAX), "rent of June");
    public static final Field<String> REFERENCE = Field.nullable("reference", ID_TYPE, "order-17");
    public static final Field<LocalDate> VALUE_DATE = Field.nullable("value_date", new DayType(), "2026-01-31");
    public static final Field<Long> LEG = Field.nullable("leg", FieldTypes.whole(0, 63), "0");
    public static final Field<String> CAPTURED = Field.nullable("hold_id", ID_TYPE, "h-1");
    public static final Field<String> REVERSED = Field.path("transfer_id", ID_TYPE, "t-1");
    public static final Field<String> REVERSAL_ID = id("r-1");
    public static final Field<String> GROUP_ID = id("g-1");
    public static final Field<String> STRATEGY =
            Field.nullable("strategy", FieldTypes.choice(List.of("saga", "tcc"), Function.identity()), "saga");
    public static final Field<String> WAIT =
            Field.nullable("wait", FieldTypes.choice(List.of("applied", "decided"), Function.identity()), "applied");

    public static final Field<String> PAID = Field.nullable("to_account", ID_TYPE, "alice");
    public static final Field<String> HOLD_ID = Field.path("hold_id", ID_TYPE, "h-1");
    public static final Field<String> LEG_HOLD = Field.body("hold_id", ID_TYPE, "h-1");
    public static final Field<String> NEW_HOLD = id("h-1");
    public static final Field<String> HOLD_STEP = id("c-1");
    public static final Field<String> HOLDER = Field.body("from_account", ID_TYPE, "alice");
    public static final Field<String> RECEIVER = Field.nullable("to_account", ID_TYPE, "bank");
    public static final Field<Long> EXPIRES_IN =
            Field.nullable("expires_in", FieldTypes.whole(0, HOLD_SECONDS_MAX), "3600");
    /** Without it all money moves, so a null, which a failed computation may give, is refused. */
    public static final Field<String> PART = Field.optional("amount", Amounts.text(), "5.00");

    public static final Field<Boolean> FINAL = Field.nullable("final", FieldTypes.flag(), "true");

    /** The wallet's own error codes for malformed requests. */
    public static final List<String> MALFORMED_CODES = List.of(
            INVALID_ID,
            METADATA_TOO_LARGE,
            Transfer.SAME_ACCOUNT,
            Transfer.ID_IN_FUTURE,
            Amounts.UNKNOWN_CURRENCY,
            Amounts.NOT_STRING,
            Amounts.FORMAT,
            Amounts.SCALE,
            Amounts.NOT_POSITIVE,
            Amounts.OUT_OF_RANGE);

    /** The fields of a transfer, in the order of validation. */
    public static final List<Field<?>> OF_TRANSFER =
            List.of(FROM, TO, AMOUNT, CURRENCY, TRANSACTION_ID, STRATEGY, WAIT, DESCRIPTION, METADATA, REFERENCE);

    /** The same with a value date, which needs the scope {@code operate}. */
    public static final List<Field<?>> OF_DATED_TRANSFER =
            Stream.concat(OF_TRANSFER.stream(), Stream.of(VALUE_DATE)).toList();

    private WalletFields() {}

    /** The id of a request that moves or reserves money. */
    public static Field<String> id(String example) {
        return Field.body("transaction_id", ID_TYPE, example).orElse("missing-transaction-id");
    }

    private static final class DayType implements FieldType<LocalDate> {
        @Override
        public Read<LocalDate> read(String name, Object raw) {
            Optional<LocalDate> day = raw instanceof String text ? Note.day(text) : Optional.empty();
            return day.map(Read::good).orElseGet(() -> Read.bad(INVALID_FIELD, name, name + " must be a date"));
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "string");
                out.text("format", "date");
            };
        }
    }

    /** Reads a map of strings and enforces the size limits of metadata. */
    public static final class MetadataType implements FieldType<Metadata> {
        private static final int COUNT_MAX = 16;
        private static final int TEXT_BYTES_MAX = 1_024;
        private static final int BYTES_MAX = 4_096;

        @Override
        public Read<Metadata> read(String name, Object raw) {
            if (!(raw instanceof Map<?, ?> map)) {
                return notTexts(name);
            }
            SortedMap<String, String> texts = new TreeMap<>();
            int bytes = 0;
            boolean fits = map.size() <= COUNT_MAX;
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                if (!(entry.getKey() instanceof String key)
                        || !(entry.getValue() instanceof String value)
                        || !FieldTypes.isUnicode(key)
                        || !FieldTypes.isUnicode(value)) {
                    return notTexts(name);
                }
                fits &= size(key) <= TEXT_BYTES_MAX && size(value) <= TEXT_BYTES_MAX;
                bytes += size(key) + size(value);
                texts.put(key, value);
            }
            return fits && bytes <= BYTES_MAX
                    ? Read.good(new Metadata(texts))
                    : Read.bad(METADATA_TOO_LARGE, name, name + " holds at most 16 texts of 1 KiB, 4 KiB in all");
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "object");
                out.number("maxProperties", COUNT_MAX);
                out.object("additionalProperties", texts -> texts.text("type", "string"));
            };
        }

        private static Read<Metadata> notTexts(String name) {
            return Read.bad(FieldType.INVALID_FIELD, name, name + " must be an object whose values are strings");
        }

        private static int size(String text) {
            return text.getBytes(StandardCharsets.UTF_8).length;
        }
    }
}
