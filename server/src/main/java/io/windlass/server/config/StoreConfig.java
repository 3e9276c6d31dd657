package io.windlass.server.config;

import io.windlass.edge.store.ObjectStores;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the archive's object store and of scheduled backups.
 *
 * @param archive the place to which the archive moves, if it does
 * @param cacheBytes the limit of the cache of what is read from there
 * @param schedule empty if no backups are scheduled
 * @param shippingSeconds the pause between two shipments of the logs; 0 for none
 * @param stores opens any place
 */
public record StoreConfig(
        Optional<String> archive,
        long cacheBytes,
        Optional<Schedule> schedule,
        int shippingSeconds,
        ObjectStores stores) {
    private static final long CACHE_BYTES_MIN = 64L << 20;
    private static final int MINUTES_MAX = 366 * 24 * 60;
    private static final int SHIPPING_SECONDS_MAX = 60;
    private static final int KEEP_MAX = 100_000;

    /**
     * The scheduled backups.
     *
     * @param place of their repository
     * @param keep the number that stay; 0 for all
     */
    public record Schedule(String place, Duration interval, int keep) {}

    static StoreConfig of(Settings settings, Map<String, String> variables) {
        Optional<String> archive = place(settings, Setting.LOG_ARCHIVE_STORE, variables);
        long cache = settings.count(Setting.LOG_ARCHIVE_CACHE);
        if (cache < CACHE_BYTES_MIN) {
            throw new SettingsException("log.archive.cache is at least " + CACHE_BYTES_MIN);
        }
        int minutes = settings.number(Setting.BACKUP_MINUTES, 0, MINUTES_MAX);
        int keep = settings.number(Setting.BACKUP_KEEP, 0, KEEP_MAX);
        int shipping = settings.number(Setting.BACKUP_LOG_SECONDS, 0, SHIPPING_SECONDS_MAX);
        if (shipping > 0 && (minutes == 0 || settings.isDefault(Setting.BACKUP_TO))) {
            throw new SettingsException(
                    "backup.log.seconds continues scheduled backups: set backup.to and backup.minutes");
        }
        return new StoreConfig(
                archive,
                cache,
                place(settings, Setting.BACKUP_TO, variables)
                        .filter(any -> minutes > 0)
                        .map(place -> new Schedule(place, Duration.ofMinutes(minutes), keep)),
                shipping,
                new StorePlaces(() -> settings, variables));
    }

    private static Optional<String> place(Settings settings, Setting setting, Map<String, String> variables) {
        if (settings.text(setting).isEmpty()) {
            return Optional.empty();
        }
        String place = StorePlaces.normal(setting.key(), settings.text(setting));
        if (StorePlaces.isBucket(place)) {
            StorePlaces.s3(settings, variables);
        } else if (Path.of(place)
                .startsWith(Path.of(settings.text(Setting.DATA_DIR))
                        .toAbsolutePath()
                        .normalize())) {
            throw new SettingsException(setting.key() + " is inside of data.dir: name another place");
        }
        return Optional.of(place);
    }
}
