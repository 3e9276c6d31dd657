package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.stream.Stream;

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
        Stream<Document> others =
                Stream.of("object", "array", "number", "boolean").map(ValueType::any);
        List<Document> kinds = Stream.concat(Stream.of(TEXT.schema()), others).toList();
        return out -> out.list("oneOf", kinds);
    }

    private static Document any(String type) {
        return out -> {
            out.text("type", type);
            if (type.equals("object")) {
                out.flag("additionalProperties", true);
            }
            if (type.equals("array")) {
                out.object("items", none -> {});
            }
        };
    }
}
