package io.windlass.features.queue.http;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the queue's request and response fields. */
public final class QueueGlossary {
    public static final Glossary GLOSSARY = Glossary.of("""
                    counted: The number of receipts that were known.
                    crc: The CRC-32C of the value.
                    deleted: The number of dead letters that were deleted.
                    dropped: Why a message with a known id will not be read: other-content or deleted.
                    duplicate: Set if the message_id was known, so that nothing new was stored.
                    encoding: The way in which the value is written, if it is no text.
                    end_offset: The offset that the next new message will get.
                    expired: The number of receipts that came too late; their messages come again.
                    group: The name of the consumer group.
                    headers: The headers, texts by name.
                    idempotency_key: With its place in the request, the id of each message that has none.
                    key: The key; messages with the same key are in the same partition, in order.
                    member: The id of a member of the consumer group.
                    messages: The messages in the order of their offsets.
                    next_offset: The offset to read from for the next page.
                    offset: The number of the message in its partition.
                    offsets: The offsets that the group reads from.
                    partition: The number of the partition, from 0.
                    partitions: The number of partitions.
                    redriven: The number of dead letters that are handed out again.
                    retention_bytes: The bytes that each partition keeps; null for no limit.
                    retention_hours: The hours for which messages are kept.
                    size: The length of the value in bytes.
                    time: The time when the message was taken.
                    topic: The name of the topic.
                    topics: The topics.
                    value: The content of the message.
                    POST /v1/topics/{topic}/messages: header_list takes binary, repeated or null headers, such as \
                    `[{"name":"n","value":"yA==","encoding":"base64"}]`. Readers get that list whenever headers \
                    cannot represent them exactly. The result of a delayed message has the offset null.
                    POST /v1/groups/{group}/poll: After a restart or a change of the leader, the 10 seconds in which \
                    a member must poll start again. A message that is too large for HTTP becomes a dead letter at \
                    once; a poll without other messages then gets 413 with its topic, partition and offset. A \
                    negative offset that a Kafka client has committed counts as earliest, and -1 as latest.
                    POST /v1/groups/{group}/leave: It also gives back the messages of a member that was removed for \
                    its silence. It gets 404 if the group has neither that member nor messages of it.
                    GET /v1/groups: The list is always strong, and takes no consistency.
                    GET /v1/groups/{group}: As in Kafka, the lag includes the offsets of aborted and compacted \
                    messages. A partition in which a group of Kafka's consumers has no committed offset has no lag.
                    GET /v1/topics/{topic}/dead-letters: A message that is too large for HTTP shows its key and \
                    size, but no value or headers: read it with a Kafka client, or give batches more memory and \
                    redrive it. A dead letter disappears when its group is moved back and reads the message again.
                    DELETE /v1/topics/{topic}: It also frees the message ids, and the offsets that groups have in \
                    the topic.
                    """);

    private QueueGlossary() {}
}
