package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * One request of each kind that the Kafka port serves after a login, for the topic and the group
 * {@code k-1}.
 */
public final class KafkaRequests {
    private static final String NAME = "k-1";
    private static final Set<ApiKeys> BEFORE_LOGIN =
            Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private KafkaRequests() {}

    /** A request, with the actions of which it needs one. */
    record Example(ApiMessage data, int version, List<String> actions) {
        /** Actions that are joined by a plus are needed together. */
        boolean isAllowed(Predicate<String> has) {
            return actions.stream()
                    .anyMatch(all -> Stream.of(all.split("\\+", -1)).allMatch(has));
        }

        /** Whether the answer to this request has no error of authorization. */
        boolean isAuthorized(int port, String key) throws IOException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                if (!key.isEmpty()) {
                    send(socket, new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
                    send(socket, new SaslAuthenticateRequestData().setAuthBytes(("\0any\0" + key).getBytes(UTF_8)), 1);
                }
                return send(socket, data, version).errorCounts().keySet().stream()
                        .noneMatch(error -> error.name().contains("AUTHORIZATION"));
            }
        }
    }

    static List<Example> all() {
        List<String> any = List.of("read", "write", "operate");
        List<Example> all = new ArrayList<>();
        all.add(new Example(
                new MetadataRequestData()
                        .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(NAME))),
                9,
                any));
        all.add(new Example(new DescribeClusterRequestData(), 0, any));
        all.addAll(ofTopics());
        all.addAll(ofReaders());
        all.addAll(ofGroups());
        all.addAll(KafkaAdminRequests.all());
        all.addAll(KafkaTransactionRequests.all());
        return all;
    }

    private static List<Example> ofTopics() {
        ProduceRequestData produce = new ProduceRequestData().setAcks((short) 1);
        produce.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(NAME)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(
                                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))));
        CreateTopicsRequestData create = new CreateTopicsRequestData();
        create.topics()
                .add(new CreateTopicsRequestData.CreatableTopic().setName(NAME).setNumPartitions(1));
        CreatePartitionsRequestData grow = new CreatePartitionsRequestData();
        grow.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName(NAME)
                        .setCount(2));
        return List.of(
                needing("write", produce, 9),
                needing(
                        "write",
                        new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(1),
                        1),
                needing("operate", create, 5),
                needing("operate", grow, 1),
                needing("operate", new DeleteTopicsRequestData().setTopicNames(List.of(NAME)), 4));
    }

    private static List<Example> ofReaders() {
        FetchRequestData fetch = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(NAME)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        ListOffsetsRequestData offsets = new ListOffsetsRequestData()
                .setTopics(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(NAME)
                        .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()))));
        OffsetForLeaderEpochRequestData epochs = new OffsetForLeaderEpochRequestData();
        epochs.topics()
                .add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                        .setTopic(NAME)
                        .setPartitions(List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition())));
        DescribeConfigsRequestData configs = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType((byte) 2)
                        .setResourceName(NAME)));
        return List.of(
                needing("read", fetch, 11),
                needing("read", offsets, 5),
                needing("read", epochs, 3),
                new Example(configs, 2, List.of("read", "write", "operate")));
    }

    private static List<Example> ofGroups() {
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition();
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId(NAME)
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(NAME)
                        .setPartitions(List.of(partition))));
        return List.of(
                needing("read", commit, 7),
                needing("read", new FindCoordinatorRequestData().setKey(NAME), 2),
                needing("read", new JoinGroupRequestData().setGroupId(NAME).setMemberId("m"), 5),
                needing("read", new SyncGroupRequestData().setGroupId(NAME), 3),
                needing("read", new HeartbeatRequestData().setGroupId(NAME), 3),
                needing("read", new LeaveGroupRequestData().setGroupId(NAME), 2),
                needing("read", new OffsetFetchRequestData().setGroupId(NAME), 5),
                needing("read", new DescribeGroupsRequestData().setGroups(List.of(NAME)), 4),
                needing("read", new ListGroupsRequestData(), 2),
                needing("operate", new DeleteGroupsRequestData().setGroupsNames(List.of(NAME)), 1));
    }

    static Example needing(String action, ApiMessage data, int version) {
        return new Example(data, version, List.of(action));
    }

    /**
     * The errors in the answer to the example of a kind; empty if that version cannot express it.
     */
    public static Set<Errors> errors(Socket socket, ApiKeys key, int version) throws IOException {
        for (Example example : all()) {
            if (example.data.apiKey() == key.id) {
                try {
                    return send(socket, example.data, version).errorCounts().keySet();
                } catch (UnsupportedVersionException unsendable) {
                    return Set.of();
                }
            }
        }
        return Set.of();
    }

    /** The kinds of request that the node offers for after a login. */
    static Set<ApiKeys> advertised(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            ApiVersionsResponseData versions = (ApiVersionsResponseData)
                    send(socket, new ApiVersionsRequestData(), 0).data();
            return versions.apiKeys().stream()
                    .map(one -> ApiKeys.forId(one.apiKey()))
                    .filter(key -> !BEFORE_LOGIN.contains(key))
                    .collect(Collectors.toSet());
        }
    }

    /** Sends a request and waits for its answer. */
    public static AbstractResponse send(Socket socket, ApiMessage data, int version) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.forId(data.apiKey()), (short) version, "test", 1);
        ByteBuffer request = RequestUtils.serialize(header.data(), header.headerVersion(), data, (short) version);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + request.remaining())
                        .putInt(request.remaining())
                        .put(request)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }
}
