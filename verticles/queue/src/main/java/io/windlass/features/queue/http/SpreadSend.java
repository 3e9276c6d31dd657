package io.windlass.features.queue.http;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.outbox.AtomicSend;
import io.windlass.features.queue.outbox.OutboxTimers;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.topics.ClaimMessageIds;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Sends the messages of one request to a spread topic, all of them or none.
 *
 * <p>A log knows only its own message ids. A message whose id any log knows goes there, and one
 * without a key goes where its id leads, so a retry meets the first attempt.
 */
record SpreadSend(
        SendRequest request, List<KeyedValue> contents, FindTopic.Found found, Spreading spread, long nowNanos)
        implements Plan<Topics> {
    private static final Unavailable BEHIND = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND,
            "earlier messages of the topic are still on their way: send the same request again");

    @Override
    public Step<Topics, Answer> begin(int logs) {
        if (request.messages().stream().anyMatch(one -> one.partition().orElse(0) >= partitions())) {
            return Plan.done(Send.noPartition(partitions()));
        }
        List<Id128> ids =
                request.messages().stream().flatMap(one -> one.id().stream()).toList();
        return ids.isEmpty()
                ? send(logs, List.of())
                : Plan.readAll(logs, new Send.FindIds(request.topic(), ids, nowNanos))
                        .then(known -> send(logs, known));
    }

    private Step<Topics, Answer> send(int logs, List<Map<Id128, Integer>> known) {
        Map<Id128, Integer> byId = new HashMap<>();
        known.forEach(byId::putAll);
        List<Integer> chosen = IntStream.range(0, contents.size())
                .mapToObj(index -> partitionOf(index, byId))
                .toList();
        IntUnaryOperator logOf =
                partition -> spread.index(spread.route(request.topic(), found.ranges(), partition), logs);
        Map<Integer, List<Send.Part>> byLog = new LinkedHashMap<>();
        for (Send.Part part : request.parts(found, contents, chosen::get)) {
            byLog.computeIfAbsent(logOf.applyAsInt(part.partition()), none -> new ArrayList<>())
                    .add(part);
        }
        List<Map.Entry<Integer, Send>> sends = new ArrayList<>();
        byLog.forEach((log, parts) -> sends.add(Map.entry(log, new Send(request.topic(), parts))));
        AtomicSend atomic = new AtomicSend(spread.founded(logs), partitions(), sends, results -> {
            List<Document> all = Logs.merge(results, chosen.stream().map(logOf::applyAsInt));
            return Answer.done(out -> out.list("results", all));
        });
        known.forEach(ids -> byId.keySet().removeAll(ids.keySet()));
        return awaitEarlier(logs, List.copyOf(byLog.keySet()))
                .then(() -> claim(byId))
                .then(() -> FindTopic.whenCopied(request.topic(), atomic::begin));
    }

    /** Waits for the parcels that failed requests have left for these logs, if the messages have an order to keep. */
    private Step<Topics, Answer> awaitEarlier(int logs, List<Integer> targets) {
        if (request.messages().stream()
                .allMatch(one -> one.key().isEmpty() && one.partition().isEmpty())) {
            return Plan.done(Plan.OK);
        }
        return Plan.readAll(logs, new OutboxTimers.HasLate(request.topic(), targets, nowNanos))
                .then(late -> late.contains(true)
                        ? Plan.retry(() -> awaitEarlier(logs, targets), BEHIND)
                        : Plan.done(Plan.OK));
    }

    private Step<Topics, Answer> claim(Map<Id128, Integer> fresh) {
        List<ClaimMessageIds.Claim> claims = request.messages().stream()
                .flatMap(one -> one.id().stream())
                .distinct()
                .filter(fresh::containsKey)
                .map(id -> new ClaimMessageIds.Claim(id, fresh.get(id)))
                .toList();
        return claims.isEmpty()
                ? Plan.done(Plan.OK)
                : Plan.submit(request.topic().route(), new ClaimMessageIds(request.topic(), claims));
    }

    private int partitionOf(int index, Map<Id128, Integer> byId) {
        NewMessage message = request.messages().get(index);
        KeyedValue content = contents.get(index);
        return message.id()
                .map(id -> byId.computeIfAbsent(
                        id, fresh -> message.partitionOf(content, partitions(), fresh.high() ^ fresh.low())))
                .orElseGet(() -> message.partitionOf(content, partitions(), nowNanos));
    }

    private int partitions() {
        return found.topic().terms().partitions();
    }
}
