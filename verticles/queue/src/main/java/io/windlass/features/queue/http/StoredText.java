package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;

/** A text of any length and any characters. A client of Kafka may have sent more than {@link LongText} takes. */
final class StoredText implements FieldType<String> {
    @Override
    public Read<String> read(String name, Object raw) {
        return raw instanceof String text ? Read.good(text) : Read.bad(INVALID_FIELD, name, name + " must be a text");
    }

    @Override
    public Document schema() {
        return out -> out.text("type", "string");
    }
}
