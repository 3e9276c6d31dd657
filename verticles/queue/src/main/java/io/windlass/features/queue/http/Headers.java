package io.windlass.features.queue.http;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The headers of a message as HTTP clients see them: a map of strings. */
record Headers(Map<String, String> texts) implements Document {
    static final Headers NONE = new Headers(Map.of());

    @Override
    public void write(DocumentWriter out) {
        texts.forEach(out::text);
    }

    void write(Sink sink) {
        sink.u16(texts.size());
        texts.forEach((name, value) -> sink.text(name).text(value));
    }

    static Headers read(Source source) {
        Map<String, String> texts = new TreeMap<>();
        for (int count = source.u16(); count > 0; count--) {
            texts.put(source.text(), source.text());
        }
        return new Headers(texts);
    }

    /** Reads headers from a request. */
    static final class Type implements FieldType<Headers> {
        private static final int COUNT_MAX = 100;
        private static final int CHARS_MAX = 4_096;
        private static final FieldType<Map<String, String>> TEXTS = FieldTypes.texts(COUNT_MAX, CHARS_MAX);

        @Override
        public Read<Headers> read(String name, Object raw) {
            return TEXTS.read(name, raw).then(texts -> Read.good(new Headers(texts)));
        }

        @Override
        public Document schema() {
            return out -> {
                TEXTS.schema().write(out);
                out.object("properties", none -> {});
                out.texts("required", List.of());
            };
        }
    }
}
