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

    private final List<Buffer> pieces = new ArrayList<>();
    private final SampleBudget budget;
    private long bytes;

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
        budget.takeBytes(length);
        pieces.add(Buffer.buffer(length).appendBytes(source, offset, length));
    }

    List<Buffer> pieces() {
        return pieces;
    }
}
