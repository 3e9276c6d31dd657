package io.windlass.kernel.spi.queue;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.record.StoredCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The administration of topics, with Kafka's names for their settings.
 *
 * @param <S> the state of the feature
 */
public interface TopicCatalog<S> {
    /** The code of a refusal of a setting. */
    String INVALID_CONFIG = "invalid-config";

    /** The setting that only the port can check, because it knows the replicas. */
    String MIN_IN_SYNC = "min.insync.replicas";

    /**
     * A setting that topics have.
     *
     * @param usual its default value
     * @param type the name of Kafka's type for it, such as {@code LONG}
     */
    record Setting(String name, String usual, String type, String about) {}

    /**
     * A topic.
     *
     * @param id differs from that of any earlier topic with this name
     * @param config the settings that were set for it
     */
    record TopicState(String name, Id128 id, int partitions, Map<String, String> config) {}

    /** The ways to change a setting. */
    enum Operation implements StoredCode {
        /** Gives it a value. */
        @Code(1)
        SET,
        /** Gives it its default value. */
        @Code(2)
        DELETE,
        /** Adds items to a list. */
        @Code(3)
        APPEND,
        /** Removes items from a list. */
        @Code(4)
        SUBTRACT
    }

    /** A change of one setting. */
    record Edit(String name, Operation operation, String value) {
        /** Sets a value, or the default if there is none. */
        public static Edit of(String name, Optional<?> value) {
            return value.map(one -> new Edit(name, Operation.SET, one.toString()))
                    .orElseGet(() -> new Edit(name, Operation.DELETE, ""));
        }
    }

    /** The ways to change a topic. */
    enum Mode implements StoredCode {
        /** The topic must be new. */
        @Code(1)
        CREATE,
        /** The topic is created if it is missing. */
        @Code(2)
        PUT,
        /** The topic must exist. */
        @Code(3)
        ALTER,
        /** The topic must exist, and the settings without an edit get their defaults. */
        @Code(4)
        REPLACE
    }

    /** The creation or change of a topic; it keeps its partitions if none are given. */
    record Change(String topic, Mode mode, Optional<Integer> partitions, List<Edit> edits) {}

    /** All settings of topics. */
    List<Setting> settings();

    /** The topics with these names, or all of them if there are no names. */
    Plan<S> topics(int tenant, List<String> names, Consumer<List<TopicState>> receiver);

    /** Makes a change, or only tells whether it would be refused. */
    Plan<S> change(int tenant, Change change, boolean isDry);

    /** Removes a topic. */
    Plan<S> removeTopic(int tenant, String topic);

    /**
     * Deletes the messages before an offset, or all for -1. The answer has the member {@code
     * start_offset}.
     */
    Plan<S> deleteMessages(int tenant, String topic, int partition, long offset);

    /** The size of the retained messages of a partition. */
    record Size(String topic, int partition, long bytes) {}

    /** The sizes of all partitions of a tenant. */
    Plan<S> sizes(int tenant, Consumer<List<Size>> receiver);
}
