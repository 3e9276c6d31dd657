package io.windlass.server.config;

import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.features.friends.LiveRules;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The settings of nearby friends.
 *
 * @param rules the timing of live positions
 * @param historyDays how long locations are kept; 0 for not at all
 * @param topic the Kafka topic for locations; empty for none
 * @param hasRedis whether user locations are also stored in Redis
 */
public record FriendsConfig(LiveRules rules, int historyDays, Optional<KafkaSettings> topic, boolean hasRedis) {
    private static final int SECONDS_MAX = 24 * 60 * 60;
    private static final int MILLIS_MAX = 60_000;
    private static final int DAYS_MAX = 3_660;

    static FriendsConfig of(Settings settings) {
        int inactive = settings.number(Setting.FRIENDS_INACTIVE_SECONDS, 1, SECONDS_MAX);
        int pause = settings.number(Setting.FRIENDS_PUSH_MILLIS, 0, MILLIS_MAX);
        Optional<KafkaSettings> topic = EnginesConfig.topic(settings, Setting.FRIENDS_HISTORY_TOPIC);
        int days = settings.number(Setting.FRIENDS_HISTORY_DAYS, 0, DAYS_MAX);
        LiveRules rules = new LiveRules(TimeUnit.SECONDS.toNanos(inactive), TimeUnit.MILLISECONDS.toNanos(pause), days);
        return new FriendsConfig(rules, days, topic, hasRedis(settings));
    }

    private static boolean hasRedis(Settings settings) {
        String backend = settings.text(Setting.FRIENDS_BACKEND);
        if (!List.of("embedded", "redis").contains(backend)) {
            throw new SettingsException("friends.backend is embedded or redis, not " + backend);
        }
        boolean hasRedis = backend.equals("redis");
        if (hasRedis && settings.text(Setting.REDIS_SERVER).isEmpty()) {
            throw new SettingsException("friends.backend=redis needs a server: set redis.server");
        }
        return hasRedis;
    }
}
