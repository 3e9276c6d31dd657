package io.windlass.features.queue.http;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A message as clients of HTTP get it. */
public record ReadMessage(
        @Property(value = "Its partition.", example = "2") int partition,

        @Property(value = "Its offset in the partition.", example = "17")
        long offset,

        @Property(name = "time", value = "The producer's timestamp.", example = "2026-11-22T09:00:00.000000000Z")
        long sentAtNanos,

        @Property(value = "Its key.", example = "anna", type = StoredText.class)
        Optional<String> key,

        @Property(value = "The message.", example = "paid", type = StoredText.class)
        Optional<String> value,

        @Property(value = "The message headers.", example = "{\"a\":\"b\"}", type = Headers.Type.class)
        Headers headers,

        @Property(value = "The bytes of the value.", example = "4")
        int size,

        @Property(value = "CRC-32C of these bytes.", example = "1234")
        long crc,

        @Property(value = "The encoding of a binary key and value.", omitted = true)
        Optional<Encoding> encoding,

        @Since(4)
        @Property(
                value = "All headers in their order, if one is binary, repeated or null.",
                max = 10_000,
                omitted = true)
        Optional<List<ListedHeader>> headerList)
        implements RecordDocument {
    private static final long CRC_BITS = 0xFFFF_FFFFL;

    public static ReadMessage of(int partition, long offset, KeyedValue content) {
        byte[] value = content.value().map(ReadMessage::bytes).orElse(new byte[0]);
        Optional<String> text = content.value().flatMap(ReadMessage::text);
        Optional<String> key = content.key().flatMap(ReadMessage::text);
        boolean isText = text.isPresent() == content.value().isPresent()
                && key.isPresent() == content.key().isPresent();
        Headers headers = headers(content);
        List<ListedHeader> listed =
                content.headers().stream().map(ListedHeader::of).toList();
        boolean isMap =
                listed.size() == headers.texts().size() && listed.stream().allMatch(ListedHeader::isText);
        return new ReadMessage(
                partition,
                offset,
                BatchLocation.nanos(content.timeMillis()),
                isText ? key : content.key().map(ReadMessage::base64),
                isText ? text : content.value().map(ReadMessage::base64),
                headers,
                value.length,
                Hashes.crc32c(value, 0, value.length) & CRC_BITS,
                isText ? Optional.empty() : Optional.of(Encoding.BASE64),
                isMap ? Optional.empty() : Optional.of(listed));
    }

    /** Returns a copy whose size includes the bytes that its reader has omitted. */
    ReadMessage omitting(int bytes) {
        return new ReadMessage(
                partition, offset, sentAtNanos, key, value, headers, size + bytes, crc, encoding, headerList);
    }

    boolean isOmitted() {
        return value.isEmpty() && size > 0;
    }

    private static Headers headers(KeyedValue content) {
        Map<String, String> texts = new TreeMap<>();
        for (KeyedValue.Header header : content.headers()) {
            byte[] value = header.value().map(ReadMessage::bytes).orElse(new byte[0]);
            texts.put(header.name(), new String(value, StandardCharsets.UTF_8));
        }
        return new Headers(texts);
    }

    static Optional<String> text(ByteBuffer bytes) {
        return FieldTypes.utf8(bytes(bytes));
    }

    static String base64(ByteBuffer bytes) {
        return Base64.getEncoder().encodeToString(bytes(bytes));
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
