package io.windlass.features.queue.http;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Murmur2;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A message as a client sends it by HTTP. */
public record NewMessage(
        @Property(
                value = "Messages with the same key go to the same partition.",
                example = "anna",
                type = LongText.class)
        Optional<String> key,

        @Property(
                value = "The message: a text, or JSON, which readers get as a text.",
                example = "paid",
                type = ValueType.class)
        Optional<String> value,

        @Property(value = "The message headers.", example = "{\"a\":\"b\"}", type = Headers.Type.class)
        Optional<Headers> headers,

        @Property(
                value = "The partition; by default the key chooses it.",
                example = "2",
                max = Topic.PARTITIONS_MAX - 1)
        Optional<Integer> partition,

        @Property(
                value = "The time of a delayed delivery; immediately by default.",
                example = "2027-03-01T12:00:00.000000000Z")
        Optional<Long> deliverAtNanos,

        @Property(value = "A deduplication id: a message with the same id is stored once.", example = "m-1")
        Optional<String> messageId,

        @Property("The encoding of a binary key and value.") Optional<Encoding> encoding,

        @Property("Headers that may be binary, repeated or null; they replace those of their names in headers.")
        Optional<List<ListedHeader>> headerList) {
    /** Returns a copy that has {@code id} unless it has its own. */
    NewMessage identified(String id) {
        return new NewMessage(
                key,
                value,
                headers,
                partition,
                deliverAtNanos,
                messageId.or(() -> Optional.of(id)),
                encoding,
                headerList);
    }

    /**
     * Whether the message needs its own batch, because it is deduplicated or delayed individually.
     */
    public boolean isAlone() {
        return messageId.isPresent() || deliverAtNanos.isPresent();
    }

    Optional<Id128> id() {
        return messageId.map(words -> CommandId.of(words).value());
    }

    /**
     * Decodes the content of the message.
     *
     * @param name of the message in the request, for errors
     * @param nowNanos when the request came
     */
    Read<KeyedValue> content(String name, long nowNanos) {
        long time = Math.max(nowNanos, deliverAtNanos.orElse(0L)) / BatchLocation.NANOS_PER_MILLI;
        return bytes(name + "/key", key, encoding)
                .then(keyBytes -> bytes(name + "/value", value, encoding)
                        .then(valueBytes -> keptHeaders(name)
                                .then(all -> Read.good(new KeyedValue(time, keyBytes, valueBytes, all)))));
    }

    /** Its partition. Messages without a key that have the same {@code seed} share one. */
    public int partitionOf(KeyedValue content, int partitions, long seed) {
        return partition
                .or(() -> content.key().map(bytes -> Murmur2.partition(bytes, partitions)))
                .orElseGet(() -> (int) Long.remainderUnsigned(Hashes.mix(seed), partitions));
    }

    private static Read<Optional<ByteBuffer>> bytes(String name, Optional<String> text, Optional<Encoding> encoding) {
        return text.isEmpty()
                ? Read.good(Optional.empty())
                : LongText.bytes(name, text.get(), encoding.isPresent())
                        .then(bytes -> Read.good(Optional.of(ByteBuffer.wrap(bytes))));
    }

    private Read<List<KeyedValue.Header>> keptHeaders(String name) {
        List<KeyedValue.Header> all = new ArrayList<>();
        Map<String, String> texts = new TreeMap<>(headers.orElse(Headers.NONE).texts());
        for (ListedHeader one : headerList.orElse(List.of())) {
            var read = bytes(name + "/header_list/" + all.size() + "/value", one.value(), one.encoding());
            if (read instanceof Read.Bad<?> bad) {
                return new Read.Bad<>(bad.why());
            }
            all.add(new KeyedValue.Header(one.name(), ((Read.Good<Optional<ByteBuffer>>) read).value()));
            texts.remove(one.name());
        }
        texts.forEach((header, text) ->
                all.add(new KeyedValue.Header(header, Optional.of(StandardCharsets.UTF_8.encode(text)))));
        return Read.good(all);
    }
}
