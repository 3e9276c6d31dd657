package io.windlass.edge.request;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@code Idempotency-Key} of a batch, which supplies the ids that items lack. An id is {@code KEY~TAG~N}: the tag
 * is a hash of the item, and equal items are counted. So an item keeps its id wherever a retry puts it.
 *
 * <p>Used by one thread at a time.
 */
public final class BatchKey {
    /** Leaves room for the rest of an id. Any other key is replaced by its hash. */
    private static final Pattern PLAIN = Pattern.compile("[ -~]{1,200}");

    private static final Id128 NO_ITEMS = new Id128(0, 0);

    private final String text;
    private final boolean isWithheld;
    private final Map<String, Integer> counts = new HashMap<>();
    private Id128 items = NO_ITEMS;

    /** {@code isWithheld} refuses the items without an id. */
    BatchKey(String key, boolean isWithheld) {
        this.text = PLAIN.matcher(key).matches() ? key : CommandId.of(hash(key)).words();
        this.isWithheld = isWithheld;
    }

    /** The same key before it has supplied any id. */
    BatchKey again() {
        return new BatchKey(text, isWithheld);
    }

    /** The key as the ids have it. */
    public String text() {
        return text;
    }

    /** A hash of the valid items that have got an id, in any order; empty if there are none. */
    public Optional<Id128> items() {
        return Optional.of(items).filter(sum -> !sum.equals(NO_ITEMS));
    }

    /** Puts an id into the raw values of an item at {@code idIndex}, and lets {@code reader} read them. */
    BatchItem supply(Object[] raws, int idIndex, List<String> names, Supplier<BatchItem> reader) {
        if (isWithheld) {
            String idName = names.get(idIndex);
            String detail = "a stream cannot be bound to its Idempotency-Key: send " + idName + ", or one JSON object";
            return new BatchItem(Optional.empty(), Read.bad(FieldType.INVALID_FIELD, idName, detail));
        }
        // By name, so that a field that a later version adds changes no id.
        Map<String, Object> sent = new HashMap<>();
        IntStream.range(0, raws.length).filter(i -> raws[i] != null).forEach(i -> sent.put(names.get(i), raws[i]));
        Id128 content = hash(canonical(sent));
        String tag = HexFormat.of().toHexDigits((int) content.high());
        raws[idIndex] = text + "~" + tag + "~" + counts.merge(tag, 1, Integer::sum);
        BatchItem item = reader.get();
        if (item.read() instanceof Read.Good<?>) {
            items = new Id128(items.high() + content.high(), items.low() + content.low());
        }
        return item;
    }

    /** A text that differs for different values, but not for another order of members. */
    private static String canonical(Object raw) {
        if (raw instanceof Map<?, ?> members) {
            return members.entrySet().stream()
                    .map(one -> canonical(one.getKey()) + canonical(one.getValue()))
                    .sorted()
                    .collect(Collectors.joining("", "{", "}"));
        }
        if (raw instanceof List<?> values) {
            return values.stream().map(BatchKey::canonical).collect(Collectors.joining("", "[", "]"));
        }
        return raw.toString().length() + ":" + raw;
    }

    private static Id128 hash(String text) {
        return Hashes.sha256Of128(text.getBytes(StandardCharsets.UTF_8));
    }
}
