package io.windlass.server.replica;

import io.windlass.kernel.partition.node.PartitionObserver;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the work on a partition's files that has no meter. */
abstract class FileNews implements PartitionObserver {
    private static final Logger LOG = LoggerFactory.getLogger(FileNews.class);

    final int partition;

    FileNews(int partition) {
        this.partition = partition;
    }

    @Override
    public void logNotEnded(Exception why) {
        LOG.warn("partition {} keeps its old events for now: {}", partition, why.toString());
    }

    @Override
    public void sealed(int rows, long sequence, long nanos) {
        LOG.info(
                "partition {} put {} ids up to {}:{} into a file in {} s",
                partition,
                rows,
                partition,
                sequence,
                seconds(nanos));
    }

    @Override
    public void sealingFailed(Exception why) {
        LOG.warn("partition {} keeps old ids in memory for now: {}", partition, why.toString());
    }

    @Override
    public void finalFileMade(String path) {
        LOG.info("partition {} wrote {}", partition, path);
    }

    @Override
    public void finalFileFailed(Exception why) {
        LOG.warn("partition {} could not write a file and will retry: {}", partition, why.toString());
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }
}
