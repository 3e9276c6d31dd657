package io.windlass.kernel.raft.transfer;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.StoredFileException;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.replica.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the {@link Fetcher} of other members from this member's files. It need not lead: it hands
 * out committed data only.
 *
 * <pre>
 *   1                                        a {@link StateOffer}
 *   2 | name text | offset u64 | length u32  a piece of one of its files
 *   3 | first u64 | last u64                 frames from the first index on, about 1 MiB
 * </pre>
 *
 * <p>Used on the reader's loop.
 */
record Donor(String self, PartitionPorts world, LogSettings log, LogFeed feed) {
    static final int PIECE_BYTES_MAX = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Donor.class);
    private static final int OFFER = 1;
    private static final int PIECE = 2;
    private static final int FRAMES = 3;
    private static final byte[] NOTHING = {};

    static byte[] offerRequest() {
        return new byte[] {OFFER};
    }

    static byte[] pieceRequest(String name, long offset, int length) {
        return new Sink(128).u8(PIECE).text(name).u64(offset).u32(length).toBytes();
    }

    static byte[] framesRequest(long first, long last) {
        return new Sink(32).u8(FRAMES).u64(first).u64(last).toBytes();
    }

    /**
     * Takes a FETCH message; without an {@code end} the member has stopped, and offers no state.
     */
    void serve(String member, Source request, long commitIndex, Optional<CommittedEnd> end) {
        Envelope answer = new Envelope(Envelope.Kind.FETCHED, self, member);
        byte[] head = answer.open(8).u64(request.u64()).toBytes();
        world.link().send(Member.node(member), List.of(head, data(request, commitIndex, end)));
    }

    private byte[] data(Source request, long commitIndex, Optional<CommittedEnd> end) {
        try {
            return switch (request.u8()) {
                case OFFER -> end.isPresent() ? offer(end.get()) : NOTHING;
                case FRAMES -> frames(request.u64(), Math.min(request.u64(), commitIndex));
                case PIECE -> piece(request.text(), request.u64(), request.u32());
                default -> NOTHING;
            };
        } catch (IOException | RuntimeException e) {
            LOG.info("partition {} lacks data that another node asks for: {}", log.partition(), e.toString());
            return NOTHING;
        }
    }

    private byte[] offer(CommittedEnd end) throws IOException {
        return StateOffer.of(world.disk(), log, end).map(StateOffer::encode).orElse(NOTHING);
    }

    private byte[] frames(long first, long last) throws IOException {
        try {
            return first > last ? NOTHING : feed.behind(first - 1, last).bytes();
        } catch (StoredFileException notYet) {
            return NOTHING;
        } catch (IOException e) {
            feed.close();
            throw e;
        }
    }

    private byte[] piece(String name, long offset, int length) throws IOException {
        try (DiskReader file = world.disk().reader(log.directory() + name)) {
            ByteBuffer piece = ByteBuffer.allocate(Math.min(length, PIECE_BYTES_MAX));
            file.read(offset, piece);
            return piece.array();
        }
    }
}
