package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicSetting;
import io.windlass.features.queue.state.topic.TopicSettings;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TopicCatalog.Edit;
import io.windlass.kernel.spi.queue.TopicCatalog.Mode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The creation or change of a topic. It keeps what it does not name. */
public record TopicChange(
        Topic.Id id, Mode mode, Optional<Integer> partitions, Optional<Integer> maxDeliveries, List<Edit> edits) {
    private static final int CHARS_MAX = 100;

    /** Returns a copy that deletes no unknown setting. One that a node of {@code cluster} may not know is unknown. */
    public TopicChange in(SharedTable.Source cluster) {
        List<Edit> kept = edits.stream()
                .map(edit -> TopicSetting.named(edit.name())
                                        .filter(TopicSetting.OF_KAFKA_4::contains)
                                        .isPresent()
                                && !cluster.writes(6)
                        ? new Edit(edit.name() + " before format 6", edit.operation(), edit.value())
                        : edit)
                .filter(edit -> edit.operation() != TopicCatalog.Operation.DELETE
                        || TopicSetting.named(edit.name()).isPresent())
                .toList();
        return new TopicChange(id, mode, partitions, maxDeliveries, kept);
    }

    /** The refusal that needs no rows. It comes first, and bounds the size of the command. */
    public Optional<Answer> fault() {
        Set<String> names = new HashSet<>();
        for (Edit edit : edits) {
            String name =
                    edit.name().substring(0, Math.min(CHARS_MAX, edit.name().length()));
            if (TopicSetting.named(name).isEmpty()) {
                return Optional.of(TopicSetting.refusal(name, "is no setting of topics"));
            }
            if (!names.add(name)) {
                return Optional.of(TopicSetting.refusal(name, "is given twice"));
            }
            if (edit.value().length() > TopicConfig.VALUE_CHARS_MAX) {
                return Optional.of(TopicSetting.refusal(name, "has too long a value"));
            }
        }
        return Optional.empty();
    }

    /**
     * Applies the change to a topic.
     *
     * @param before empty if there is none
     * @param then takes the result, in which a new topic has the number 0
     */
    public <R> R over(Optional<ConfiguredTopic> before, Function<Answer, R> refuse, Function<ConfiguredTopic, R> then) {
        if (before.isPresent() ? mode == Mode.CREATE : mode == Mode.ALTER || mode == Mode.REPLACE) {
            return refuse.apply(
                    Answer.rejected(before.isPresent() ? QueueRejection.TOPIC_EXISTS : QueueRejection.TOPIC_NOT_FOUND));
        }
        Topic old = before.map(ConfiguredTopic::topic)
                .orElseGet(() ->
                        new Topic(id, 0, new Topic.Terms(1, Topic.Retention.USUAL, Topic.Terms.USUAL_DELIVERIES)));
        int least = old.terms().partitions();
        if (partitions.orElse(least) < least) {
            return refuse.apply(PutTopic.cannotShrink(least));
        }
        Read<TopicSettings> edited = before.filter(one -> mode != Mode.REPLACE)
                .map(ConfiguredTopic::settings)
                .orElse(TopicSettings.USUAL)
                .edited(edits);
        if (edited instanceof Read.Bad<TopicSettings> bad) {
            return refuse.apply(bad.why());
        }
        TopicSettings settings = ((Read.Good<TopicSettings>) edited).value();
        Topic.Terms terms = new Topic.Terms(
                partitions.orElse(least),
                settings.retention(),
                maxDeliveries.orElse(old.terms().maxDeliveries()));
        return then.apply(ConfiguredTopic.of(new Topic(id, old.number(), terms), settings.config()));
    }
}
