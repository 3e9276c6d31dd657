package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;

/** A list of receipts, which are longer than the longest name of a topic. */
final class ReceiptsType implements FieldType<List<String>> {
    static final int CHARS_MAX = 300;
    private static final int COUNT_MAX = 1_000;
    private static final FieldType<List<String>> TEXTS = FieldTypes.list(FieldTypes.words(CHARS_MAX), COUNT_MAX);

    @Override
    public Read<List<String>> read(String name, Object raw) {
        return TEXTS.read(name, raw);
    }

    @Override
    public Document schema() {
        // A receipt is opaque, so clients get no pattern to check it against.
        return out -> {
            out.text("type", "array");
            out.number("maxItems", COUNT_MAX);
            out.object("items", item -> {
                item.text("type", "string");
                item.number("maxLength", CHARS_MAX);
            });
        };
    }
}
