package io.windlass.kernel.backup;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.RevokingFeature;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.partition.events.CommittedFrames;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Repeats in a restored log the revocations that it has lost and a longer copy still has. They follow a {@link
 * RestoreGap} in a further segment, which the first leader commits before any node reads the keys.
 */
public final class LostRevocations {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int FRAME_BYTES = 16 << 10;

    private final ReadableDisk restored;
    private final LogSettings log;
    private final List<Feature<?>> features;
    private final LogReplay rows;
    private final Set<LostCommand<?>> lost = new LinkedHashSet<>();

    private record LostCommand<S>(Feature<S> feature, Command<S> command) {
        Consensus.Proposal decide(LogReplay rows, Moment moment) {
            return rows.decide(feature, command, moment);
        }
    }

    /** Replays {@code log}, the lowest of its group. */
    public LostRevocations(ReadableDisk restored, LogSettings log, List<Feature<?>> features) throws IOException {
        this.restored = restored;
        this.log = log;
        this.features = features;
        this.rows = LogReplay.near(restored, log, features, Long.MAX_VALUE);
        try (CommittedFrames frames = rows.frames()) {
            for (var block = frames.next(); block.isPresent(); block = frames.next()) {
                rows.apply(block.get(), Long.MAX_VALUE, (newest, digest) -> {});
            }
        }
    }

    /** Collects the revocations that are newer than the restored log. Those before any damage are kept. */
    public void read(ReadableDisk copy, LogSettings longer) throws IOException {
        try (CommittedFrames frames = new LogReplay(copy, longer, features, false).frames()) {
            for (var block = frames.next(); block.isPresent(); block = frames.next()) {
                block.get().frames().stream()
                        .filter(frame -> frame.timeNanos() > rows.newest().timeNanos())
                        .forEach(frame -> features.forEach(feature -> collect(feature, frame)));
            }
        }
    }

    private <S> void collect(Feature<S> feature, Consensus.Proposal frame) {
        if (feature instanceof RevokingFeature<S> revoking) {
            rows.events(feature, frame).stream()
                    .filter(revoking::isRevocation)
                    .forEach(event -> lost.add(new LostCommand<>(feature, event.cause(rows.committed(feature)))));
        }
    }

    /** Logs the revocations that change anything, as of now, and returns their number. */
    public int append(CopyTarget target, long nowNanos) throws IOException {
        if (!lost.isEmpty() && !rows.isAtRest()) {
            throw new IOException("later revocations cannot follow a log that ends within a split or a large step:"
                    + " restore a slightly earlier time");
        }
        long gapNanos = Math.max(nowNanos, rows.newest().timeNanos() + 1);
        long first = Math.max(RestoreGap.sequence(gapNanos), rows.newest().sequence() + 1);
        List<Consensus.Proposal> frames =
                new ArrayList<>(List.of(new Consensus.Proposal(first, gapNanos, 0, new byte[0])));
        long next = first;
        for (Iterator<LostCommand<?>> rest = lost.iterator(); rest.hasNext(); ) {
            Consensus.Proposal frame = frame(rest, next, gapNanos + frames.size());
            if (frame.count() > 0) {
                frames.add(frame);
                next += frame.count();
            }
        }
        if (next > first) {
            write(target, frames);
        }
        return (int) (next - first);
    }

    private Consensus.Proposal frame(Iterator<LostCommand<?>> rest, long first, long timeNanos) {
        Sink events = new Sink(FRAME_BYTES);
        int count = 0;
        while (rest.hasNext() && events.length() < FRAME_BYTES) {
            Consensus.Proposal decided =
                    rest.next().decide(rows, new Moment(log.partition(), first + count, timeNanos));
            events.raw(decided.bytes());
            count += decided.count();
        }
        return new Consensus.Proposal(first, timeNanos, count, events.toBytes());
    }

    private void write(CopyTarget target, List<Consensus.Proposal> frames) throws IOException {
        long index = rows.end();
        int term;
        try (LogFeed feed = new LogFeed(restored, log, BLOCK_BYTES)) {
            term = feed.seam(index).orElseThrow().term();
        }
        String segment = log.path(index + 1);
        target.append(segment, ByteBuffer.wrap(log.header(index + 1)));
        for (Consensus.Proposal frame : frames) {
            index++;
            LogFrameHeader header = new LogFrameHeader(
                    LogFrameHeader.lengthFor(frame.bytes().length),
                    frame.count() == 0 ? LogFrameHeader.Kind.GAP : LogFrameHeader.Kind.EVENTS,
                    term,
                    term,
                    frame.count(),
                    index,
                    frame.firstSequence(),
                    frame.timeNanos(),
                    rows.end());
            ByteBuffer bytes = ByteBuffer.allocate(header.length());
            header.write(bytes, frame.bytes());
            target.append(segment, bytes.flip());
        }
    }
}
