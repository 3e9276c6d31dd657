package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicSetting;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads settings by Kafka's names from a request. An empty value stands for {@code null}, the
 * default.
 */
public final class ConfigType implements FieldType<TopicConfig> {
    @Override
    public Read<TopicConfig> read(String name, Object raw) {
        if (!(raw instanceof Map<?, ?> members)) {
            return Read.bad(INVALID_FIELD, name, name + " must be an object");
        }
        Map<String, TopicConfig.Entry> entries = new TreeMap<>();
        for (Map.Entry<?, ?> member : members.entrySet()) {
            String setting = member.getKey().toString();
            if (TopicSetting.named(setting).isEmpty() && !NULL.equals(member.getValue())) {
                return new Read.Bad<>(
                        TopicSetting.refusal(setting, "is none of " + settings().toList()));
            }
            if (member.getValue().equals("") && settings().anyMatch(setting::equals)) {
                return new Read.Bad<>(TopicSetting.refusal(setting, "must have a value, or be null"));
            }
            entries.put(
                    setting,
                    new TopicConfig.Entry(
                            setting,
                            NULL.equals(member.getValue())
                                    ? ""
                                    : member.getValue().toString()));
        }
        return Read.good(new TopicConfig(List.copyOf(entries.values())));
    }

    private static Stream<String> settings() {
        return TopicSetting.ALL.stream().filter(TopicSetting::isForHttp).map(TopicSetting::name);
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "object");
            out.object("additionalProperties", texts -> texts.text("type", "string"));
            out.object("properties", none -> {});
            out.texts("required", List.of());
        };
    }
}
