package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.rule.Moment;

/**
 * An earlier step of a transfer, in either partition: sequence u64 | time u64 | balance u64.
 *
 * @param balance the posted balance of the step's account after it; 0 for the first step
 */
public record Mark(long sequence, long timeNanos, long balance) {
    Moment in(int partition) {
        return new Moment(partition, sequence, timeNanos);
    }

    void write(Sink sink) {
        sink.u64(sequence).u64(timeNanos).u64(balance);
    }

    static Mark read(Source source) {
        return new Mark(source.u64(), source.u64(), source.u64());
    }
}
