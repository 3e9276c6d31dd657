package io.windlass.server.chaos.cluster;

import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.server.simulation.wallet.LogModel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the frames directly from the log files of a stopped node. */
final class NodeLog {
    private static final int SEGMENT_HEADER_BYTES = 64;

    private final int number;
    private final long last;
    private final FrameGate gate = new FrameGate(1);
    private final List<LogModel.Frame> frames = new ArrayList<>();
    private long index;
    private int term;

    private NodeLog(long last) {
        this.number = Positions.partition(last);
        this.last = Positions.sequence(last);
    }

    /** All frames in the log of a partition, up to a position that is known to be committed. */
    static List<LogModel.Frame> read(Path data, long last) throws IOException {
        NodeLog log = new NodeLog(last);
        Path partition = data.resolve("partitions/" + log.number);
        try (Stream<Path> files = Files.list(partition)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                log.segment(file);
            }
        }
        if (log.gate.nextSequence() <= log.last) {
            throw new AssertionError(partition + " ends before " + log.gate.nextSequence() + ", not at " + last);
        }
        return log.frames;
    }

    private void segment(Path file) throws IOException {
        ByteBuffer bytes;
        try (FileChannel channel = FileChannel.open(file)) {
            bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
        }
        bytes.order(ByteOrder.LITTLE_ENDIAN);
        int at = SEGMENT_HEADER_BYTES;
        Optional<LogFrameHeader> next = LogFrameHeader.read(bytes, at);
        while (next.isPresent()
                && next.get().index() == index + 1
                && next.get().term() >= term
                && gate.nextSequence() <= last) {
            LogFrameHeader frame = next.get();
            index = frame.index();
            term = frame.term();
            if (gate.admits(frame) && frame.count() > 0) {
                byte[] events = new byte[frame.length() - LogFrameHeader.BYTES];
                bytes.get(at + LogFrameHeader.BYTES, events);
                frames.add(new LogModel.Frame(
                        number, term, new Proposal(frame.firstSequence(), frame.timeNanos(), frame.count(), events)));
            }
            at += frame.length();
            next = LogFrameHeader.read(bytes, at);
        }
    }
}
