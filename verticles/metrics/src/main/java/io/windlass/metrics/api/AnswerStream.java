package io.windlass.metrics.api;

import io.vertx.core.buffer.Buffer;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Collects the body of an answer in pieces, so that it is never copied while it grows. */
final class AnswerStream extends OutputStream {
    private static final int BYTES_MAX = 1 << 30;

    /** Each piece costs a system call, so they grow with the answer up to this size. */
    private static final int PIECE_BYTES_MAX = 1 << 16;

    private final List<Buffer> pieces = new ArrayList<>();
    private final SampleBudget budget;
    private long bytes;
    private int room;

    AnswerStream(SampleBudget budget) {
        this.budget = budget;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        bytes += length;
        if (bytes > BYTES_MAX) {
            throw QueryException.execution("the result has more than 1 GiB: aggregate, or use a longer step");
        }
        if (!pieces.isEmpty()) {
            budget.checkTime();
        }
        if (length > room) {
            room = Math.max(length, (int) Math.min(bytes, PIECE_BYTES_MAX));
            budget.takeBytes(room);
            pieces.add(Buffer.buffer(room));
        }
        room -= length;
        pieces.get(pieces.size() - 1).appendBytes(source, offset, length);
    }

    List<Buffer> pieces() {
        return pieces;
    }
}
