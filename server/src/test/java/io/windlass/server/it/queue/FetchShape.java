package io.windlass.server.it.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.ControlRecordType;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * The parts of a fetch answer that a client acts on.
 *
 * @param batches each with its offsets, its producer, its records, and whether the list of aborted transactions has it
 */
record FetchShape(int error, List<Long> offsets, List<String> batches) {
    static FetchShape of(WireProgram program, int version, long offset, int bytes, boolean isCommitted) {
        var found = program.fetch(version, offset, bytes, isCommitted);
        var aborted =
                new ArrayList<>(Optional.ofNullable(found.abortedTransactions()).orElse(List.of()));
        List<String> batches = new ArrayList<>();
        for (RecordBatch batch : FetchResponse.recordsOrFail(found).batches()) {
            batch.ensureValid();
            var own = aborted.stream()
                    .filter(one -> one.producerId() == batch.producerId() && one.firstOffset() <= batch.lastOffset())
                    .toList();
            if (batch.isControlBatch()) {
                aborted.removeAll(own);
            }
            List<String> records = new ArrayList<>();
            batch.forEach(one -> records.add(
                    batch.isControlBatch()
                            ? ControlRecordType.parse(one.key()).name()
                            : one.offset() + ":" + one.valueSize()));
            batches.add(batch.baseOffset() + "-" + batch.lastOffset() + " by " + program.who(batch.producerId())
                    + (own.isEmpty() ? " " : " aborted ") + records);
        }
        return new FetchShape(
                found.errorCode(),
                List.of(found.logStartOffset(), found.lastStableOffset(), found.highWatermark()),
                batches);
    }
}
