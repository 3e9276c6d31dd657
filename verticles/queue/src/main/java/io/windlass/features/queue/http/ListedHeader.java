package io.windlass.features.queue.http;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.Optional;

/** A header in the form that holds every one: binary, repeated or without a value. */
record ListedHeader(
        @Property(value = "Its name.", example = "trace", type = LongText.class)
        String name,

        @Property(value = "Its value.", example = "AAAAyA==", type = LongText.class)
        Optional<String> value,

        @Property(value = "The encoding of a binary value.", omitted = true)
        Optional<Encoding> encoding) {
    static ListedHeader of(KeyedValue.Header header) {
        Optional<String> text = header.value().flatMap(ReadMessage::text);
        return text.isPresent() || header.value().isEmpty()
                ? new ListedHeader(header.name(), text, Optional.empty())
                : new ListedHeader(
                        header.name(), header.value().map(ReadMessage::base64), Optional.of(Encoding.BASE64));
    }

    boolean isText() {
        return value.isPresent() && encoding.isEmpty();
    }
}
