package io.windlass.server.replica;

import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.server.config.GroupKind;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when a partition begins and ceases to refuse writes for lack of disk or memory. */
final class RoomNews {
    private static final Logger LOG = LoggerFactory.getLogger(RoomNews.class);

    private RoomNews() {}

    static void log(int partition, Headroom before, Headroom now) {
        if (now.isMemoryShort() && !before.isMemoryShort()) {
            LOG.warn(
                    "partition {} is short of memory, so the largest holders stop growing: see GET /v1/info",
                    partition);
        }
        GroupKind group = GroupKind.having(partition);
        boolean isHigh = group == GroupKind.MONEY || group == GroupKind.METRICS;
        Priority lowest = isHigh ? Priority.HIGH : Priority.NORMAL;
        Optional<Headroom.Shortage> shortage = now.diskShortage(lowest);
        if (shortage.equals(before.diskShortage(lowest))) {
            return;
        }
        shortage.ifPresentOrElse(
                why -> LOG.error("partition {} refuses writes: {}", partition, why.detail()),
                () -> LOG.info("partition {} has room again and accepts writes", partition));
    }
}
