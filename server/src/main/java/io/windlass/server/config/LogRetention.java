package io.windlass.server.config;

import io.windlass.kernel.partition.node.Limits;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import java.io.IOException;
import java.time.Duration;

/**
 * The fate of old events. Where a setting is {@code auto}, data that an earlier version began stays
 * as it is: that version promised to keep everything, and has to open the data if a node goes back.
 *
 * @param liveNanos the time for which the group {@code live} keeps its events
 * @param archiveNanos the age at which segments of money move to the archive
 * @param scrubNanos the time between two checks of all sealed segments
 */
record LogRetention(long liveNanos, long archiveNanos, long scrubNanos) {

    private static final long NEVER = Limits.State.FOR_EVER;
    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();
    private static final String AUTO = "auto";
    private static final int NUMBER_MAX = 36_500;
    private static final int LIVE_DAYS = 30;
    private static final int QUEUE_DAYS = 14;
    private static final int METRICS_DAYS = 365;
    private static final int ARCHIVE_DAYS = 7;

    static LogRetention of(Settings settings, GroupCounts data) throws IOException {
        boolean isInherited = data.isInherited();
        // Up to 0.5.0, a Redis made the node keep all events.
        boolean keptAllForRedis = !settings.isDefault(Setting.REDIS_SERVER) && data.isBeforeFormat6();
        long live = switch (settings.text(Setting.GROUPS_LIVE_DAYS)) {
            case AUTO -> isInherited || keptAllForRedis ? 0 : LIVE_DAYS;
            default -> settings.number(Setting.GROUPS_LIVE_DAYS, 0, NUMBER_MAX);
        };

        long archive = switch (settings.text(Setting.LOG_ARCHIVE_DAYS)) {
            case AUTO -> isInherited ? NEVER : ARCHIVE_DAYS * DAY_NANOS;
            case "never" -> NEVER;
            default -> settings.number(Setting.LOG_ARCHIVE_DAYS, 0, NUMBER_MAX) * DAY_NANOS;
        };
        int scrub = settings.number(Setting.LOG_SCRUB_HOURS, 0, NUMBER_MAX);
        return new LogRetention(
                live == 0 ? NEVER : live * DAY_NANOS,
                archive,
                scrub == 0 ? NEVER : Duration.ofHours(scrub).toNanos());
    }

    /** The time for which a group keeps its events, unless its features say which they need. */
    long keptNanos(GroupKind kind) {
        return switch (kind) {
            case MONEY -> NEVER;
            case LIVE -> liveNanos;
            case QUEUE -> QUEUE_DAYS * DAY_NANOS;
            case METRICS -> METRICS_DAYS * DAY_NANOS;
        };
    }

    Limits.Care care(GroupKind kind) {
        return new Limits.Care(kind == GroupKind.MONEY ? archiveNanos : NEVER, scrubNanos);
    }
}
