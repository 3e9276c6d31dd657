package io.windlass.server.config;

import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.edge.kafkawire.WireSettings;
import io.windlass.edge.listener.Address;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of the message queue.
 *
 * @param wire the port for Kafka's clients, if there is one
 * @param advertised the address that this node advertises, if it differs from the one that
 *     clients connect to
 * @param backend the Kafka cluster that stores the topics; empty if the node's logs do
 * @param pollsAhead whether members may poll before they acknowledge; empty if the age of their group decides
 */
public record QueueConfig(
        Optional<WireSettings> wire,
        Optional<Address> advertised,
        Optional<KafkaSettings> backend,
        Optional<Boolean> pollsAhead) {
    private static final Pattern ADDRESS = Pattern.compile("\\[?([\\w.:-]{1,255})]?:([1-9][0-9]{0,4})");

    static QueueConfig of(Settings settings, Optional<WireSettings> wire) {
        Optional<Boolean> pollsAhead = settings.onOrOff(Setting.QUEUE_POLL_AHEAD);
        String backend = settings.text(Setting.QUEUE_BACKEND);
        if (backend.equals("embedded")) {
            return new QueueConfig(wire, advertised(settings), Optional.empty(), pollsAhead);
        }
        if (!backend.equals("kafka")) {
            throw new SettingsException("queue.backend is embedded or kafka, not " + backend);
        }
        Optional<KafkaSettings> kafka = EnginesConfig.kafka(settings);
        if (kafka.isEmpty()) {
            throw new SettingsException("queue.backend=kafka needs brokers: set kafka.servers");
        }
        if (wire.isPresent()) {
            throw new SettingsException("with queue.backend=kafka clients connect to Kafka itself: set queue.port=0");
        }
        return new QueueConfig(wire, advertised(settings), kafka, pollsAhead);
    }

    private static Optional<Address> advertised(Settings settings) {
        String text = settings.text(Setting.QUEUE_ADVERTISED);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
            throw new SettingsException("queue.advertised is host:port, not " + text);
        }

        return Optional.of(new Address(parts.group(1), Integer.parseInt(parts.group(2))));
    }
}
