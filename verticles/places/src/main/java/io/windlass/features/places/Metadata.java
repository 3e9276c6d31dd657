package io.windlass.features.places;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;

/** Application-defined strings, sorted by name. */
record Metadata(List<Entry> entries) implements Document {
    record Entry(String name, String value) {}

    static Metadata of(Map<String, String> texts) {
        return new Metadata(texts.entrySet().stream()
                .map(text -> new Entry(text.getKey(), text.getValue()))
                .toList());
    }

    @Override
    public void write(DocumentWriter out) {
        entries.forEach(entry -> out.text(entry.name, entry.value));
    }

    /** Reads them from an object. */
    static final class Type implements FieldType<Metadata> {
        private static final FieldType<Map<String, String>> TEXTS = FieldTypes.texts(16, 512);

        @Override
        public Read<Metadata> read(String name, Object raw) {
            return TEXTS.read(name, raw).then(texts -> Read.good(of(texts)));
        }

        @Override
        public Document schema() {
            return TEXTS.schema();
        }
    }
}
