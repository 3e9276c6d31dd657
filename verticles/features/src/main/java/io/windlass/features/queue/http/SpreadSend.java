package io.windlass.features.queue.http;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Sends the messages of one request to a spread topic: a command to each log that gets any.
 *
 * <p>A log knows only its own message ids. A message whose id any log knows goes there, and one
 * without a key goes where its id leads, so a retry meets the first attempt.
 */
record SpreadSend(SendRequest request, List<KeyedValue> contents, int partitions, long nowNanos)
        implements Plan<Topics> {
    private static final Unavailable IN_PART =
            new Unavailable(
                    Unavailable.Reason.OUTCOME_UNKNOWN,
                    "only some partitions have taken their messages: send the same request again");

    @Override
    public Step<Topics> begin(int logs) {
        if (request.messages().stream().anyMatch(one -> one.partition().orElse(0) >= partitions)) {
            return new Done<>(Send.noPartition(partitions));
        }
        List<Id128> ids = request.messages().stream().flatMap(one -> one.id().stream()).toList();
        return ids.isEmpty()
                ? send(logs, List.of())
                : new Logs(request.topic().tenant(), logs)
                        .readAll(
                                new Send.FindIds(request.topic(), ids, nowNanos),
                                known -> send(logs, known));
    }

    private Step<Topics> send(int logs, List<Map<Id128, Integer>> known) {
        Map<Id128, Integer> byId = new HashMap<>();
        known.forEach(byId::putAll);
        List<Integer> chosen =
                IntStream.range(0, contents.size())
                        .mapToObj(index -> partitionOf(index, byId))
                        .toList();
        Map<Integer, List<Send.Part>> byShift = new TreeMap<>();
        for (Send.Part part : request.parts(contents, chosen::get)) {
            byShift.computeIfAbsent(part.partition() % logs, none -> new ArrayList<>()).add(part);
        }
        return send(
                byShift.entrySet().iterator(),
                new TreeMap<>(),
                chosen.stream().map(partition -> partition % logs).toList());
    }

    private int partitionOf(int index, Map<Id128, Integer> byId) {
        NewMessage message = request.messages().get(index);
        KeyedValue content = contents.get(index);
        return message.id()
                .map(
                        id ->
                                byId.computeIfAbsent(
                                        id,
                                        fresh ->
                                                message.partitionOf(
                                                        content,
                                                        partitions,
                                                        fresh.high() ^ fresh.low())))
                .orElseGet(() -> message.partitionOf(content, partitions, nowNanos));
    }

    private Step<Topics> send(
            Iterator<Map.Entry<Integer, List<Send.Part>>> rest,
            Map<Integer, List<Document>> results,
            List<Integer> order) {
        if (!rest.hasNext()) {
            List<Document> all = Logs.merge(results, order.stream());
            return new Done<>(Answer.done(out -> out.list("results", all)));
        }
        Map.Entry<Integer, List<Send.Part>> next = rest.next();
        Route route = request.topic().route().shifted(next.getKey());
        return new Execute<>(
                new Verb.Intent<>(route, new Send(request.topic(), next.getValue())),
                answer -> {
                    if (!(answer instanceof Answer.Accepted accepted)) {
                        return new Done<>(results.isEmpty() ? answer : IN_PART);
                    }
                    results.put(next.getKey(), results(accepted.document()));
                    return send(rest, results, order);
                });
    }

    private static List<Document> results(Document answer) {
        List<Document> results = new ArrayList<>();
        answer.write(
                new PartialWriter() {
                    @Override
                    public void list(String name, List<? extends Document> values) {
                        results.addAll(values);
                    }
                });
        return results;
    }
}
