package io.windlass.edge.external.kafka;

import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.RemoteBroker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;

/** Converts between the queue's messages and Kafka's records. */
final class KafkaRecords {
    private static final int BYTES_WANTED = 1 << 20;
    private static final Duration POLL = Duration.ofMillis(100);

    private KafkaRecords() {}

    static ProducerRecord<byte[], byte[]> record(String topic, RemoteBroker.Outgoing message) {
        KeyedValue content = message.content();
        var record = new ProducerRecord<>(
                topic, message.partition(), content.timeMillis(), bytes(content.key()), bytes(content.value()));
        content.headers().forEach(header -> record.headers().add(header.name(), bytes(header.value())));
        return record;
    }

    /** See {@link RemoteBroker.Session#read}. */
    static RemoteBroker.Fetched read(
            Consumer<ByteBuffer, ByteBuffer> consumer, TopicPartition partition, long from, long to, int limit) {
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        TreeMap<Long, KeyedValue> messages = new TreeMap<>();
        long end = System.nanoTime() + KafkaClients.PATIENCE.toNanos();
        int bytes = 0;
        while (consumer.position(partition) < to) {
            if (System.nanoTime() - end > 0) {
                throw new TimeoutException("no broker returned the messages of " + partition);
            }
            for (ConsumerRecord<ByteBuffer, ByteBuffer> record : consumer.poll(POLL)) {
                if (record.offset() >= to || messages.size() >= limit || bytes >= BYTES_WANTED) {
                    return new RemoteBroker.Fetched(messages, Math.min(to, record.offset()));
                }
                KeyedValue content = content(record);
                messages.put(record.offset(), content);
                bytes += content.bytes();
            }
        }
        return new RemoteBroker.Fetched(messages, to);
    }

    private static KeyedValue content(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
        List<KeyedValue.Header> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            headers.add(new KeyedValue.Header(
                    header.key(), Optional.ofNullable(header.value()).map(ByteBuffer::wrap)));
        }
        return new KeyedValue(
                record.timestamp(), Optional.ofNullable(record.key()), Optional.ofNullable(record.value()), headers);
    }

    private static byte[] bytes(Optional<ByteBuffer> buffer) {
        return buffer.map(Utils::toArray).orElse(null);
    }
}
