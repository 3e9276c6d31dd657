package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.Map;

/** Any JSON object, stored as a string. */
final class DataType implements FieldType<String> {
    static final int CHARS_MAX = 16 * 1024;

    @Override
    public Read<String> read(String name, Object raw) {
        String text = raw instanceof Map<?, ?> ? JsonText.ofRaw(raw) : "";
        return text.isEmpty() || text.length() > CHARS_MAX
                ? Read.bad(INVALID_FIELD, name, name + " must be an object of at most " + CHARS_MAX + " characters")
                : Read.good(text);
    }

    @Override
    public Document schema() {
        return out -> out.text("type", "object");
    }
}
