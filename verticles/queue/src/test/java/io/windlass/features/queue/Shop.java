package io.windlass.features.queue;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.http.LiveTopic;
import io.windlass.features.queue.legacy.Format4Member;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.RetainedEvents;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queue as a program uses it by HTTP. */
public final class Shop {
    private static final String TOPIC = "/v1/topics/{topic}";
    private static final String GROUP = "/v1/groups/{group}";

    private final CalledFeature<Topics> queue;

    public Shop() {
        this(Unpacker.NONE);
    }

    public Shop(Unpacker unpacker) {
        this(new QueueFeature(unpacker));
    }

    public Shop(QueueFeature feature) {
        this.queue = new CalledFeature<>(feature);
    }

    /** Stores a batch unchecked, as earlier versions did with compressed ones. */
    public void store(String topic, Batch batch) {
        Send.Part part = new Send.Part(0, Optional.empty(), 0, List.of(), batch);
        queue.live().submit(new Send(new Topic.Id(0, topic), List.of(part)));
        queue.live().commitAll();
    }

    /** The run behind the endpoints. */
    public LiveRun<Topics> live() {
        return queue.live();
    }

    public String put(String topic, Object... terms) {
        return call("PUT " + TOPIC, "topic", topic, terms);
    }

    public String remove(String topic) {
        return queue.call("DELETE " + TOPIC, "topic", topic);
    }

    /** Sends one message, whose members are given by name and value. */
    public String send(String topic, Object... members) {
        Map<String, Object> message = new HashMap<>();
        for (int i = 0; i < members.length; i += 2) {
            message.put((String) members[i], members[i + 1]);
        }
        return sendAll(topic, List.of(message));
    }

    public String sendAll(String topic, List<Map<String, Object>> messages) {
        return queue.call("POST " + TOPIC + "/messages", "topic", topic, "messages", messages);
    }

    public String read(String topic, int partition, Object... how) {
        return call(
                "GET " + TOPIC + "/partitions/{partition}/messages",
                "topic",
                topic,
                join(new Object[] {"partition", Integer.toString(partition)}, how));
    }

    /** Polls the topic {@code orders} as a member of the group {@code shipping}. */
    public String poll(String member, Object... how) {
        Object[] all = join(new Object[] {"member", member, "topics", List.of("orders")}, how);
        return live().requestFormat == 4
                ? queue.call(Format4Member.POLL, join(new Object[] {"group", "shipping"}, all))
                : answer("poll", all);
    }

    /** Removes a member from the group {@code shipping}. */
    public void leave(String member) {
        if (live().requestFormat == 4) {
            Plans.run(Format4Member.leave(new Group.Id(0, "shipping"), member), List.of(live()));
        } else {
            answer("leave", "member", member);
        }
    }

    /** Calls one of the requests of the group {@code shipping}. */
    public String answer(String what, Object... fields) {
        return call("POST " + GROUP + "/" + what, "group", "shipping", fields);
    }

    public String group() {
        return queue.call("GET " + GROUP, "group", "shipping");
    }

    public void seek(String offset) {
        Map<String, Object> wanted = Map.of("topic", "orders", "partition", 0L, "offset", offset);
        answer("offsets", "offsets", List.of(wanted));
    }

    /** Lets time pass; questions see that by the newest event. */
    public void pass(Duration time) {
        queue.pass(time);
        Plans.runDue(List.of(queue.live()));
        put("clock");
        send("clock", "value", "tick");
    }

    /** The messages that a watcher of a topic receives; none if the watcher is refused. */
    public List<String> news(LiveTopic live) {
        Answer answer = Plans.run(live.next(), List.of(queue.live()));
        return answer instanceof Answer.Accepted
                ? live.found().stream()
                        .map(one -> JsonText.of(Answer.done(one)))
                        .toList()
                : List.of();
    }

    /** The oldest event that the log has to keep. */
    public long needed() {
        List<Long> firsts = new ArrayList<>(List.of(Long.MAX_VALUE));
        RetainedEvents.in(queue.live().tables().cut()).forEachRange(range -> firsts.add(range.first()));
        return Collections.min(firsts);
    }

    /** Whether a command would be admitted although the tables are full. */
    public boolean admits(Command<Topics> command, boolean hasReserve) {
        return command.isFreeing(state(), hasReserve);
    }

    /** The number of rows in all tables. */
    public long rows() {
        long[] rows = {0};
        queue.live().tables().measure(/* changedOnly= */ false, (table, count) -> rows[0] += count);
        return rows[0];
    }

    /** Runs the scheduled commands a number of times, as a leader does four times a second. */
    public void tick(int times) {
        for (int i = 0; i < times; i++) {
            queue.pass(Duration.ofMillis(250));
        }
    }

    public Topics state() {
        return queue.live().decided();
    }

    /** Calls {@code PUT /v1/...} with fields by name and value. */
    public String call(String endpoint, String name, String value, Object... rest) {
        return queue.call(endpoint, join(new Object[] {name, value}, rest));
    }

    public String letterTopics() {
        return queue.call("GET /v1/dead-letter-topics");
    }

    private static Object[] join(Object[] first, Object... rest) {
        Object[] all = Arrays.copyOf(first, first.length + rest.length);
        System.arraycopy(rest, 0, all, first.length, rest.length);
        return all;
    }
}
