package io.windlass.features.queue.http;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicSetting;
import io.windlass.features.queue.state.topic.TopicSettings;
import io.windlass.features.queue.topics.ConfigType;
import io.windlass.features.queue.topics.PutTopic;
import io.windlass.features.queue.topics.TopicChange;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.spi.queue.TopicCatalog.Edit;
import io.windlass.kernel.spi.queue.TopicCatalog.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code PUT} of a topic. */
public record TopicRequest(
        PutTopic terms,

        @Property(
                value = "Further settings, by Kafka's names; null stands for the default.",
                example = "{\"cleanup.policy\":\"compact\"}",
                type = ConfigType.class)
        Optional<TopicConfig> config) {

    /** The change of the settings that a request names. */
    public static TopicChange change(RecordRequest<TopicRequest> form, Request request) {
        TopicRequest read = form.read(request);
        Topic.Retention retention = read.terms.retention();
        List<Edit> edits = new ArrayList<>();
        if (form.names(request, "retention_hours")) {
            edits.add(Edit.of(TopicSetting.RETENTION_MILLIS.name(), Optional.of(retention.millis())));
        }
        if (form.names(request, "retention_bytes")) {
            edits.add(Edit.of(TopicSetting.RETENTION_BYTES.name(), retention.retentionBytes()));
        }
        int rounded = edits.size();
        for (TopicConfig.Entry entry : read.config.orElse(TopicConfig.NONE).entries()) {
            edits.add(Edit.of(entry.name(), Optional.of(entry.value()).filter(value -> !value.isEmpty())));
        }
        // An answer shows a retention that is no whole number of hours in both forms.
        List.copyOf(edits.subList(0, rounded)).stream()
                .filter(edit -> edits.stream().anyMatch(other -> isRoundedTo(other, edit)))
                .forEach(edits::remove);
        return new TopicChange(read.terms.id(), Mode.PUT, read.terms.partitions(), read.terms.maxDeliveries(), edits)
                .in(request);
    }

    private static boolean isRoundedTo(Edit exact, Edit rounded) {
        return exact.name().equals(rounded.name())
                && !exact.equals(rounded)
                && retention(exact).isPresent()
                && retention(exact).equals(retention(rounded));
    }

    private static Optional<Topic.Retention> retention(Edit edit) {
        return TopicSettings.USUAL.edited(List.of(edit)) instanceof Read.Good<TopicSettings> good
                ? Optional.of(good.value().retention())
                : Optional.empty();
    }
}
