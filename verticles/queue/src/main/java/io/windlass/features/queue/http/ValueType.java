package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;

/**
 * The value of a new message: a text, or any other JSON value, which is stored as its compact text.
 */
final class ValueType implements FieldType<String> {
    private static final LongText TEXT = new LongText();

    @Override
    public Read<String> read(String name, Object raw) {
        return TEXT.read(name, raw instanceof String ? raw : JsonText.ofRaw(raw));
    }

    @Override
    public Document schema() {
        return out -> {
            out.texts("type", List.of("string", "object", "array", "number", "boolean"));
            out.number("maxLength", LongText.CHARS_MAX);
        };
    }
}
