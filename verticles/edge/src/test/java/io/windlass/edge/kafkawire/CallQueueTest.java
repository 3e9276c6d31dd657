package io.windlass.edge.kafkawire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private final List<List<ApiKeys>> served = new ArrayList<>();
    private final CallQueue queue =
            new CallQueue(calls -> served.add(calls.stream().map(WireCall::key).toList()));

    @Test
    void laterBatchesWaitForTheFirstAndThenGoTogether() {
        List.of(ApiKeys.PRODUCE, ApiKeys.PRODUCE, ApiKeys.PRODUCE, ApiKeys.FETCH)
                .forEach(this::arrive);
        assertEquals(List.of(List.of(ApiKeys.PRODUCE)), served);

        queue.answered();
        queue.serve(() -> true);

        assertEquals(List.of(List.of(ApiKeys.PRODUCE), List.of(ApiKeys.PRODUCE, ApiKeys.PRODUCE)), served);
    }

    @Test
    void aClientThatDoesNotReadGetsNoFurtherFetch() {
        List.of(ApiKeys.FETCH, ApiKeys.FETCH, ApiKeys.FETCH).forEach(this::arrive);

        queue.answered();
        queue.serve(() -> false);

        assertEquals(1, served.size());
        assertTrue(queue.isFull());
    }

    /** The queue looks at the header only. */
    private void arrive(ApiKeys key) {
        queue.add(new WireCall(null, new RequestHeader(key, (short) 4, "test", 1), null, answer -> {}), 1 << 20, 0);
        queue.serve(() -> true);
    }
}
