package io.windlass.edge.cluster.codec;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes and decodes a sequence of replies; rejections are encoded by number. Any thread.
 * Little-endian.
 *
 * <pre>
 *   reply       flags u8 (1 = replayed) | positions u8 | each: partition u32, sequence u64 | answer
 *   answer      0 | status u16 | document             1 | rejection u16 | document
 *               2 | code text | field text | detail text
 *               3 | reason u16 | detail text
 * </pre>
 */
public final class ReplyCodec {
    private static final int REPLAYED = 1;
    private static final int ACCEPTED = 0;
    private static final int REJECTED = 1;
    private static final int MALFORMED = 2;
    private static final int UNAVAILABLE = 3;

    private final Map<Integer, Answer.Success> successes = new HashMap<>();
    private final Map<Integer, Rejection> rejections = new HashMap<>();
    private final Map<Integer, Unavailable.Reason> reasons = new HashMap<>();

    /** Creates a codec for the {@code known} rejections, whose numbers must be unique. */
    public ReplyCodec(Iterable<? extends Rejection> known) {
        for (Rejection rejection : known) {
            Rejection other = rejections.put(rejection.number(), rejection);
            Invariant.hold(
                    other == null || other.equals(rejection), "two refusals have the number " + rejection.number());
        }
        for (Answer.Success success : Answer.Success.values()) {
            successes.put(success.status(), success);
        }
        for (Unavailable.Reason reason : Unavailable.Reason.values()) {
            reasons.put(reason.number(), reason);
        }
    }

    /** Appends {@code reply} to {@code sink}. */
    public void write(Reply reply, Sink sink) {
        sink.u8(reply.replayed() ? REPLAYED : 0).u8(reply.positions().size());
        for (Position position : reply.positions()) {
            sink.u32(position.partition()).u64(position.sequence());
        }
        DocumentRecorder out = new DocumentRecorder(sink);
        Answer answer = reply.answer();
        switch (answer) {
            case Answer.Accepted accepted -> {
                sink.u8(ACCEPTED).u16(accepted.success().status());
                out.document(accepted.document());
            }
            case Rejected rejected -> {
                sink.u8(REJECTED).u16(rejected.rejection().number());
                out.document(rejected.members());
            }
            case Malformed malformed ->
                sink.u8(MALFORMED)
                        .longText(malformed.code())
                        .longText(malformed.field())
                        .longText(malformed.detail());
            case Unavailable unavailable ->
                sink.u8(UNAVAILABLE).u16(unavailable.reason().number()).longText(unavailable.detail());
        }
    }

    /** Reads the next reply. */
    public Reply read(Source source) {
        boolean isReplayed = source.u8() == REPLAYED;
        List<Position> positions = source.list(source.u8(), in -> new Position(in.u32(), in.u64()));
        return new Reply(answer(source), positions, isReplayed);
    }

    private Answer answer(Source source) {
        int kind = source.u8();
        return switch (kind) {
            case ACCEPTED -> new Answer.Accepted(known(successes, source.u16()), RecordedDocument.read(source));
            case REJECTED -> new Rejected(known(rejections, source.u16()), RecordedDocument.read(source));
            case MALFORMED -> new Malformed(source.longText(), source.longText(), source.longText());
            case UNAVAILABLE -> new Unavailable(known(reasons, source.u16()), source.longText());
            default -> throw new Invariant("an answer has the unknown kind " + kind);
        };
    }

    private static <T> T known(Map<Integer, T> all, int number) {
        T one = all.get(number);
        Invariant.hold(one != null, "an answer has the unknown number " + number);
        return one;
    }
}
