package io.windlass.features.queue.kafka;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicSetting;
import io.windlass.features.queue.topics.AllTopics;
import io.windlass.features.queue.topics.ConfiguredTopic;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.RemoveTopic;
import io.windlass.features.queue.topics.TopicChange;
import io.windlass.features.queue.topics.TopicPlans;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The administration of topics as Kafka's clients see it. */
public abstract class KafkaTopics extends KafkaGroups implements TopicCatalog<Topics> {
    private static final List<Setting> SETTINGS =
            TopicSetting.ALL.stream().map(TopicSetting::shown).toList();

    KafkaTopics(SharedTable.Source tables, Spreading spreading) {
        super(tables, spreading);
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public Plan<Topics> topics(int tenant, List<String> names, Consumer<List<TopicState>> receiver) {
        Function<Stream<ConfiguredTopic>, Step<Topics, Answer>> tell =
                found -> Logs.tell(receiver, found.map(KafkaTopics::state).toList());
        if (names.isEmpty()) {
            return count -> new Logs(tenant, count, spread())
                    .readAll(new AllTopics(tenant))
                    .then(found -> tell.apply(found.stream().flatMap(List::stream)));
        }
        return count -> new Logs(tenant, count, spread())
                .lookUp(names, name -> name, name -> new ConfiguredTopic.Find(new Topic.Id(tenant, name)))
                .then(found -> tell.apply(found.stream().flatMap(Optional::stream)));
    }

    /** The home of a name never gives a number twice, so both together identify a topic. */
    private static TopicState state(ConfiguredTopic found) {
        Topic topic = found.topic();
        Id128 id = Hashes.ofTenantText(topic.id().tenant(), topic.id().topic() + " " + topic.number());
        return new TopicState(
                topic.id().topic(),
                id,
                topic.terms().partitions(),
                found.settings().byName());
    }

    @Override
    public Plan<Topics> change(int tenant, Change wanted, boolean isDry) {
        TopicChange change = new TopicChange(
                        new Topic.Id(tenant, wanted.topic()),
                        wanted.mode(),
                        wanted.partitions(),
                        Optional.empty(),
                        wanted.edits())
                .in(tables);
        return isDry ? TopicPlans.check(change) : TopicPlans.change(change, spread());
    }

    @Override
    public Plan<Topics> removeTopic(int tenant, String topic) {
        return count -> Plan.submit(TopicPlans.remove(new RemoveTopic(new Topic.Id(tenant, topic))));
    }

    @Override
    public Plan<Topics> deleteMessages(int tenant, String topic, int partition, long offset) {
        return count -> new DeleteMessages(new Topic.Id(tenant, topic), partition, offset, false, Optional.empty())
                .run(spread());
    }

    @Override
    public Plan<Topics> sizes(int tenant, Consumer<List<Size>> receiver) {
        return count -> new Logs(tenant, count, spread())
                .readAll(new AllSizes(tenant))
                .then(found ->
                        Logs.tell(receiver, found.stream().flatMap(List::stream).toList()));
    }

    private record AllSizes(int tenant) implements RowLookup<Topics, List<Size>> {
        @Override
        public List<Size> read(Topics rows, Moment now) {
            List<Size> sizes = new ArrayList<>();
            for (Topic topic : rows.topicsHere(tenant)) {
                for (TopicPartition lane : rows.lanesHere(topic)) {
                    sizes.add(new Size(topic.id().topic(), lane.id().partition(), Math.max(0, lane.bytes())));
                }
            }
            return sizes;
        }
    }
}
