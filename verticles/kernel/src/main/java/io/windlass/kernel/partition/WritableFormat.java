package io.windlass.kernel.partition;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/**
 * Finds the newest format that a replicated partition may write. Any of three facts shows that
 * every node reads a format:
 *
 * <ul>
 *   <li>this partition has been raised to it;
 *   <li>another partition has, so a group that is created after an upgrade needs no raise;
 *   <li>a feature that older formats lack has rows here. Format 2 nodes wrote such features into
 *       partitions that were never raised.
 * </ul>
 */
final class WritableFormat {
    private final Hosted<Formats> formats;
    private final List<FeatureRows> features;
    private int reported;

    private record FeatureRows(int firstFormat, List<Rows<?>> tables) {
        static FeatureRows of(Feature<?> feature, TableSource committed) {
            return new FeatureRows(
                    feature.firstFormat(),
                    feature.tables().stream().<Rows<?>>map(committed::rows).toList());
        }

        boolean exist() {
            return tables.stream().anyMatch(rows -> rows.count() > 0);
        }
    }

    WritableFormat(Hosted<Formats> formats, List<Feature<?>> features, TableSource committed) {
        this.formats = formats;
        this.features =
                features.stream().map(one -> FeatureRows.of(one, committed)).toList();
    }

    /** The format for the next frame. */
    int next(PartitionObserver node) {
        return Math.max(
                Math.max(reported, node.clusterFormat()), formats.decided().inUse());
    }

    /** Reports to the node what the committed rows show; call it after each commit. */
    void publish(PartitionObserver node) {
        int shown = Math.max(node.clusterFormat(), formats.committed().inUse());
        for (FeatureRows rows : features) {
            if (rows.firstFormat > shown && rows.exist()) {
                shown = rows.firstFormat;
            }
        }
        if (shown > reported) {
            reported = shown;
            node.formatInUse(shown);
        }
    }
}
