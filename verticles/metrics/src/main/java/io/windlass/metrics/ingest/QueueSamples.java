package io.windlass.metrics.ingest;

import io.vertx.core.Context;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.tsdb.SampleTopic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads samples from a topic of the node's own queue. */
public final class QueueSamples implements SampleTopic {
    private static final int TIMEOUT_SECONDS = 5;

    private final Outside node;
    private final Context context;
    private final String topic;
    private final String member;
    private List<String> receipts = List.of();

    /**
     * A member of the consumer group.
     *
     * @param context the event loop that calls {@code node}
     * @param member a name that no other node has
     */
    public QueueSamples(Outside node, Context context, String topic, String member) {
        this.node = node;
        this.context = context;
        this.topic = topic;
        this.member = member;
    }

    @Override
    public String name() {
        return topic;
    }

    @Override
    public List<Message> poll() throws IOException {
        Document request = out -> {
            out.text("member", member);
            out.texts("topics", List.of(topic));
            out.number("wait_ms", WAIT_MILLIS);
        };
        List<JsonMembers> messages = call("poll", request).objects("messages");
        receipts =
                messages.stream().map(one -> one.text("receipt").orElseThrow()).toList();
        return messages.stream().map(QueueSamples::message).toList();
    }

    private static Message message(JsonMembers message) {
        String value = message.text("value").orElse("");
        boolean isBase64 = message.text("encoding").equals(Optional.of("base64"));
        return new Message(
                isBase64 ? Base64.getDecoder().decode(value) : value.getBytes(StandardCharsets.UTF_8),
                Instant.parse(message.text("time").orElseThrow()).toEpochMilli());
    }

    @Override
    public void commit() throws IOException {
        List<String> done = receipts;
        call("ack", out -> out.texts("receipts", done));
    }

    @Override
    public void close() {
        // The group drops a silent member by itself.
    }

    private JsonMembers call(String verb, Document body) throws IOException {
        NodeCall call = new NodeCall(TopicReader.TENANT, "POST /v1/groups/" + GROUP + "/" + verb, body);
        CompletableFuture<CallResult> answer = new CompletableFuture<>();
        context.runOnContext(begin -> node.send(call, answer::complete));
        CallResult result = answer.completeOnTimeout(CallResult.failed("no answer"), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        if (!result.isSuccess()) {
            throw new IOException(result.members().text("detail").orElseGet(result::words));
        }
        return result.members();
    }
}
