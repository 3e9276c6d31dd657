package io.windlass.server.config;

import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;

/**
 * The number of event loops of a node.
 *
 * <p>A loop sleeps when it has nothing to do, and waking it costs more than deciding a transfer:
 * dedicated HTTP loops pay off only with spare processors, after reserving one for the threads that
 * block on the disk. On two processors, a single loop used a fifth less CPU time per transfer than
 * two loops.
 *
 * @param all how many there are
 * @param http how many of them serve HTTP
 * @param isPinned whether the loop of each partition of money is bound to a processor
 */
public record EventLoops(int all, int http, boolean isPinned) {
    /** Processors for HTTP, the collector, snapshots and whatever else runs on the machine. */
    private static final int UNPINNED_MIN = 2;

    /**
     * The loops of a node.
     *
     * @param wanted the number of dedicated HTTP loops; 0 uses the spare processors, or shares the
     *     partitions' loops if there are none
     */
    static EventLoops of(int wanted, int partitions, int processors) {
        boolean isPinned = processors >= 2 * partitions + UNPINNED_MIN;
        if (wanted > 0) {
            return new EventLoops(partitions + wanted, wanted, isPinned);
        }
        int usable = Math.max(1, processors - 1);
        int spare = usable - partitions;
        if (spare > 0) {
            return new EventLoops(usable, spare, isPinned);
        }
        return new EventLoops(usable, usable, isPinned);
    }

    /** A copy that follows the setting for pinning. */
    EventLoops pinned(Settings settings) {
        String mode = settings.text(Setting.GROUPS_MONEY_PINNING);
        return switch (mode) {
            case "auto" -> this;
            case "on", "true" -> new EventLoops(all, http, true);
            case "off", "false" -> new EventLoops(all, http, false);
            default ->
                throw new SettingsException("groups.money.pinning is " + mode + ", it has to be auto, on or off");
        };
    }
}
