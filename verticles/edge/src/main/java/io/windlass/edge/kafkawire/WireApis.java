package io.windlass.edge.kafkawire;

import io.vertx.core.Vertx;
import io.windlass.kernel.feature.BrokerFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.RunService;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** The table of supported requests and their handlers. */
final class WireApis {
    private static final int VERSION_AT = 2;
    private static final long SWEEP_MILLIS = 60_000;

    private final Map<ApiKeys, WireApi> all = new EnumMap<>(ApiKeys.class);
    private final MessageApis<?> messages;
    private final RefusedVersions refused = new RefusedVersions();
    private final Runnable sweep;
    private boolean isSweeping;

    private WireApis(MessageApis<?> messages, Runnable sweep, Stream<WireApi> apis) {
        this.sweep = sweep;
        this.messages = messages;
        apis.forEach(api -> all.put(api.key(), api));
        all.put(
                ApiKeys.API_VERSIONS,
                new WireApi(ApiKeys.API_VERSIONS, 0, 4, Optional.empty(), call -> call.answer(versions(Errors.NONE))));
    }

    /** Finds the APIs of the feature that has topics. */
    static WireApis of(List<Feature<?>> features, RunService service, WireNodes nodes, int transactionMillisMax) {
        Feature<?> feature = features.stream()
                .filter(BrokerFeature.class::isInstance)
                .findFirst()
                .orElseThrow();
        return of((BrokerFeature<?>) feature, service, nodes, transactionMillisMax);
    }

    private static <S> WireApis of(
            BrokerFeature<S> feature, RunService service, WireNodes nodes, int transactionMillisMax) {
        Desk<S> desk = new Desk<>(feature, feature.broker(service), service, nodes, transactionMillisMax);
        MessageApis<S> messages = new MessageApis<>(desk);
        return new WireApis(
                messages,
                () -> service.run(feature, desk.broker().transactions().abortOrphans(), reply -> {}),
                Stream.of(
                                SaslApis.all(),
                                new TopicApis<>(desk).all(),
                                new ClusterApis<>(desk).all(),
                                new MetadataApis<>(desk).all(),
                                messages.all(),
                                new FetchApis<>(desk).all(),
                                new ProducerAdminApis<>(desk).all(),
                                new ProducerApis<>(desk).all(),
                                new TransactionApis<>(desk).all(),
                                new TransactionListApis<>(desk).all(),
                                new OffsetApis<>(desk).all(),
                                new MemberApis<>(desk).all(),
                                new SessionApis<>(desk).all(),
                                new CommitApis<>(desk).all(),
                                new ConfigApis<>(desk).all(),
                                new GroupApis<>(desk).all(),
                                new StorageApis<>(desk).all(),
                                EmptyApis.all())
                        .flatMap(List::stream));
    }

    /**
     * Reads a request.
     *
     * @param onAnswer called once with the pieces of the answer, or with none if none is wanted
     * @throws InvalidRequestException if the request cannot be parsed; the connection must close
     */
    WireCall read(WireSession session, ByteBuffer frame, Consumer<List<ByteBuffer>> onAnswer) {
        if (frame.remaining() < 2 * Short.BYTES) {
            throw new InvalidRequestException("a request without a header");
        }
        short number = frame.getShort(0);
        short version = frame.getShort(VERSION_AT);
        WireApi api = ApiKeys.hasId(number) ? all.get(ApiKeys.forId(number)) : null;
        boolean isKnown = api != null && api.has(version);
        if (!isKnown && number != ApiKeys.API_VERSIONS.id) {
            throw new InvalidRequestException(refused.refuse(frame, number, version, api));
        }
        RequestHeader header = parsed(() -> RequestHeader.parse(frame));
        AbstractRequest request = isKnown
                ? parsed(() -> AbstractRequest.parseRequest(api.key(), version, frame).request)
                : new ApiVersionsRequest.Builder().build((short) 0);
        return new WireCall(session, header, request, onAnswer);
    }

    /** From its first client on, an event loop looks for transactions that no coordinator knows. */
    void startSweeps() {
        if (!isSweeping) {
            isSweeping = true;
            Vertx.currentContext().owner().setPeriodic(SWEEP_MILLIS, timer -> sweep.run());
        }
    }

    /** Serves one request, or several of {@code Produce}. */
    void serve(List<WireCall> calls) {
        WireCall first = calls.get(0);
        WireApi api = all.get(first.key());
        Errors refusal =
                api.scope().map(scope -> WireAccess.refusal(first, scope)).orElse(Errors.NONE);
        if (!api.has(first.version())) {
            first.answerOldest(versions(Errors.UNSUPPORTED_VERSION));
        } else if (refusal != Errors.NONE) {
            calls.forEach(call -> call.refuse(refusal));
        } else if (calls.size() == 1) {
            WireCall.attempt(calls, () -> api.server().accept(first));
        } else {
            WireCall.attempt(calls, () -> messages.produce(calls));
        }
    }

    /** Reads a part of a request; clients may send any bytes. */
    private static <T> T parsed(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (RuntimeException broken) {
            throw new InvalidRequestException("a request that cannot be read", broken);
        }
    }

    /**
     * Lists the supported versions. {@code Produce} is advertised from version 0, which is not
     * served: librdkafka does not compress for a broker without it, although it only uses newer
     * versions.
     */
    private ApiVersionsResponseData versions(Errors error) {
        var versions = new ApiVersionsResponseData.ApiVersionCollection();
        for (WireApi api : all.values()) {
            boolean isProduce = api.key() == ApiKeys.PRODUCE;
            versions.add(new ApiVersionsResponseData.ApiVersion()
                    .setApiKey(api.key().id)
                    .setMinVersion((short) (isProduce ? 0 : api.oldest()))
                    .setMaxVersion((short) api.newest()));
        }
        return new ApiVersionsResponseData().setErrorCode(error.code()).setApiKeys(versions);
    }
}
