package io.windlass.edge.kafkawire;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;

/**
 * The configuration of a topic that a client creates. Entries that tune Kafka's storage are
 * ignored.
 */
record TopicConfigs(CreatableTopic topic) {
    private static final Pattern NUMBER = Pattern.compile("-1|[0-9]{1,19}");

    /** The reason why the topic would not keep messages as its creator expects. */
    Optional<String> problem() {
        if (value("cleanup.policy").filter(policy -> !policy.equals("delete")).isPresent()) {
            return Optional.of("cleanup.policy must be delete: topics are not compacted");
        }
        return Stream.of(ConfigApis.RETENTION_MILLIS, ConfigApis.RETENTION_BYTES)
                .filter(name -> value(name).isPresent() && number(name).isEmpty())
                .map(name -> name + " must be a number from -1 on")
                .findFirst();
    }

    /** Kafka's -1, no limit, becomes the longest retention. */
    Optional<Long> retentionMillis() {
        return number(ConfigApis.RETENTION_MILLIS)
                .map(millis -> millis < 0 ? Long.MAX_VALUE : millis);
    }

    Optional<Long> retentionBytes() {
        return number(ConfigApis.RETENTION_BYTES);
    }

    private Optional<Long> number(String name) {
        return value(name)
                .filter(NUMBER.asMatchPredicate())
                .map(
                        text ->
                                new BigInteger(text)
                                        .min(BigInteger.valueOf(Long.MAX_VALUE))
                                        .longValue());
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(topic.configs().find(name))
                .map(CreatableTopicConfig::value)
                .map(String::strip);
    }
}
