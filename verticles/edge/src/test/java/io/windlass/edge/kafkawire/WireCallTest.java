package io.windlass.edge.kafkawire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

class WireCallTest {
    @Test
    void aRefusedFetchHasEmptyRecords() {
        var topic = new FetchRequestData.FetchTopic()
                .setTopic("orders")
                .setPartitions(List.of(new FetchRequestData.FetchPartition()));
        var header = new RequestHeader(ApiKeys.FETCH, (short) 11, "test", 1);
        var request = new FetchRequest(new FetchRequestData().setTopics(List.of(topic)), header.apiVersion());
        ByteBuffer sent = ByteBuffer.allocate(1_000);

        new WireCall(null, header, request, pieces -> pieces.forEach(sent::put)).refuse(Errors.NOT_LEADER_OR_FOLLOWER);

        var response = (FetchResponse) AbstractResponse.parseResponse(sent.flip(), header);
        var partition = response.data().responses().get(0).partitions().get(0);
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER.code(), partition.errorCode());
        assertEquals(MemoryRecords.EMPTY, partition.records());
    }
}
