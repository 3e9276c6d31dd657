package io.windlass.server.backup;

import io.windlass.edge.store.StoredChunk;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.server.config.GroupKind;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds the committed frames of money to one {@link ShippedLog}. Of no use after a failure. One thread. */
final class Shipment implements Closeable {
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long SEGMENT_BYTES = 64 << 20;

    private final BackupSource source;
    private final Map<Integer, LogFeed> feeds = new HashMap<>();
    private final Map<String, List<StoredChunk>> chunks;
    private final SortedMap<Integer, Long> sequences;
    private ShippedLog shipped;

    Shipment(BackupSource source, ShippedLog shipped) {
        this.source = source;
        this.shipped = shipped;
        this.chunks = new TreeMap<>(shipped.tail().chunks());
        this.sequences = shipped.tail().manifest().sequences();
    }

    /** Ships all that was committed at {@code nowNanos}. The partitions appear together. */
    void run(long nowNanos) throws IOException {
        boolean hasGrown = false;
        for (LogSettings log : source.holders().logs()) {
            hasGrown |= GroupKind.having(log.partition()) == GroupKind.MONEY && ship(log);
        }
        source.requireUnsplit();
        if (hasGrown) {
            shipped = shipped.publish(nowNanos, sequences, chunks);
        }
    }

    private boolean ship(LogSettings log) throws IOException {
        source.holders().await(log.partition());
        long end = CommitHint.look(source, log.directory());
        long index = CommitHint.look(shipped, log.directory());
        if (end <= index) {
            return false;
        }
        LogFeed feed = feeds.computeIfAbsent(log.partition(), any -> new LogFeed(source, log, CHUNK_BYTES));
        if (!shipped.tail().chunks().containsKey(CommitHint.path(log.directory()))) {
            refuseFork(log, feed, index);
        }
        FrameGate gate = new FrameGate(sequences.get(log.partition()) + 1);
        String segment = log.path(log.segments(shipped).stream().reduce(0L, Math::max));
        int term = 0;
        while (index < end) {
            if (!chunks.containsKey(segment) || ShippedLog.bytes(chunks.get(segment)) >= SEGMENT_BYTES) {
                segment = log.path(index + 1);
                chunks.put(segment, new ArrayList<>(List.of(put(log.header(index + 1)))));
            }
            LogFeed.Frames frames = feed.behind(index, end);
            term = frames.pass(gate);
            chunks.get(segment).add(put(frames.bytes()));
            index += frames.count();
        }
        ReplicaRecord record = ReplicaRecord.load(shipped, log.directory()).orElseThrow();
        if (record.term() < term) {
            chunks.put(
                    ReplicaRecord.path(log.directory()),
                    List.of(put(record.withTerm(term, "").encode())));
        }
        chunks.put(CommitHint.path(log.directory()), List.of(put(CommitHint.file(end))));
        sequences.put(log.partition(), gate.nextSequence() - 1);
        return true;
    }

    /** The backup of a stopped node may end with frames that its cluster has replaced. */
    private void refuseFork(LogSettings log, LogFeed feed, long last) throws IOException {
        try (LogFeed copied = new LogFeed(shipped, log, CHUNK_BYTES)) {
            if (copied.behind(last - 1, last).pass(new FrameGate(0))
                    != feed.behind(last, last + 1).previous().term()) {
                throw new IOException(
                        "backup " + shipped.base().id() + " ends with events that never committed: make a new one");
            }
        }
    }

    private StoredChunk put(byte[] content) throws IOException {
        StoredChunk chunk = StoredChunk.of(content, content.length);
        chunk.put(shipped.tail().store(), shipped.tail().folder(), content);
        return chunk;
    }

    @Override
    public void close() throws IOException {
        for (LogFeed feed : feeds.values()) {
            feed.close();
        }
    }
}
