package io.windlass.server.config;

import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.edge.external.redis.RedisSettings;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the settings of the external Kafka and Redis. */
final class EnginesConfig {
    private static final Pattern BROKERS = Pattern.compile("([^,]*:\\d+)?\\s*(,([^,]*:\\d+)?\\s*)*");
    private static final Pattern REDIS = Pattern.compile("(redis|rediss|unix)://.+");

    private EnginesConfig() {}

    /** The Kafka settings; empty without {@code kafka.servers}. */
    static Optional<KafkaSettings> kafka(Settings settings) {
        String servers = settings.text(Setting.KAFKA_SERVERS);
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        if (!BROKERS.matcher(servers).matches()) {
            throw new SettingsException("kafka.servers is host:port, or several with commas: " + servers);
        }
        return Optional.of(new KafkaSettings(
                servers, settings.text(Setting.KAFKA_TOPIC), properties(settings.text(Setting.KAFKA_PROPERTIES))));
    }

    private static Map<String, String> properties(String file) {
        Properties properties = new Properties();
        try {
            if (!file.isEmpty()) {
                properties.load(new StringReader(Files.readString(Path.of(file)).replace("\uFEFF", "")));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new SettingsException("cannot read kafka.properties " + file + ": " + e);
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(
                        name -> name, name -> properties.getProperty(name).strip()));
    }

    /** The topic of the wallet's events; empty without {@code wallet.topic}. */
    static Optional<KafkaSettings> ledger(Settings settings) {
        return topic(settings, Setting.WALLET_TOPIC);
    }

    /** The Kafka topic that {@code setting} names; empty if it is not set. */
    static Optional<KafkaSettings> topic(Settings settings, Setting setting) {
        String topic = settings.text(setting);
        if (!topic.isEmpty() && settings.text(Setting.KAFKA_SERVERS).isEmpty()) {
            throw new SettingsException(setting.key() + " is a topic of Kafka: set kafka.servers as well");
        }
        return kafka(settings).filter(any -> !topic.isEmpty()).map(any -> any.withTopic(topic));
    }

    /** The Redis settings, if any. The error omits the address, which may contain a password. */
    static Optional<RedisSettings> redis(Settings settings) {
        String server = settings.text(Setting.REDIS_SERVER);
        if (server.isEmpty()) {
            return Optional.empty();
        }
        if (!REDIS.matcher(server).matches()) {
            throw new SettingsException(
                    "redis.server begins with redis://, rediss:// or unix://, as in" + " redis://127.0.0.1:6379");
        }
        return Optional.of(
                new RedisSettings(server, settings.text(Setting.REDIS_PREFIX), OutboundConfig.trust(settings)));
    }
}
