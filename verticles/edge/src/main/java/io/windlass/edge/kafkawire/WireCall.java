package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.spi.queue.Broker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** One request of Kafka's protocol and its answer. Used on the connection's event loop. */
final class WireCall {
    private final WireSession session;
    private final RequestHeader header;
    private final AbstractRequest request;
    private final Consumer<List<ByteBuffer>> onAnswer;
    private boolean isAnswered;

    WireCall(WireSession session, RequestHeader header, AbstractRequest request, Consumer<List<ByteBuffer>> onAnswer) {
        this.session = session;
        this.header = header;
        this.request = request;
        this.onAnswer = onAnswer;
    }

    WireSession session() {
        return session;
    }

    int tenant() {
        return session.caller().tenant();
    }

    Principal principal() {
        return session.caller().principal();
    }

    /**
     * Whether the key has {@code scope} for a topic, a group or a transactional id; for reading, whether it may look.
     */
    boolean may(Scope scope, String name) {
        return principal().may(scope == Scope.READ ? Broker.VIEW : WireAccess.QUEUE, scope, name);
    }

    boolean maySeeGroup(String group) {
        return may(Scope.READ, group) || principal().may(Broker.GROUP, Scope.READ, group);
    }

    /** Whether the client may learn that a topic exists. */
    boolean maySee(String topic) {
        return may(Scope.READ, topic) || may(Scope.WRITE, topic) || may(Scope.OPERATE, topic);
    }

    /** Adds a change of the topic or group {@code name} to the audit trail, and passes its answer on. */
    Future<Answer> record(String name, Answer answer) {
        return Future.future(recorded -> session.caller()
                .record("kafka " + key().name + " " + name, Problem.statusOf(answer), () -> recorded.complete(answer)));
    }

    ApiKeys key() {
        return header.apiKey();
    }

    boolean expectsAnswer() {
        return !(request.data() instanceof ProduceRequestData produce && produce.acks() == 0);
    }

    short version() {
        return header.apiVersion();
    }

    /** The name that the client gives itself. */
    String client() {
        return header.clientId() == null ? "" : header.clientId();
    }

    /** The request, as the class that its API has. */
    <T extends ApiMessage> T data(Class<T> type) {
        return type.cast(request.data());
    }

    /** Sends the response; only the first one counts. */
    void answer(ApiMessage response) {
        send(PiecedResponse.of(header.toResponseHeader(), response, version()));
    }

    /** Responds in the oldest version, because the client asked for an unsupported one. */
    void answerOldest(ApiMessage response) {
        send(PiecedResponse.of(new ResponseHeader(header.correlationId(), (short) 0), response, (short) 0));
    }

    /** Completes the call without a response, as the client requested. */
    void end() {
        send(List.of());
    }

    /** Responds with an error for the whole request, unless the client wants no response. */
    void refuse(Errors error) {
        refuse(error.exception());
    }

    private void refuse(ApiException why) {
        if (request.data() instanceof FetchRequestData fetch) {
            answer(FetchApis.refused(fetch, Errors.forException(why)));
            return;
        }
        AbstractResponse response = request.getErrorResponse(why);
        if (response == null) {
            end();
        } else {
            answer(response.data());
        }
    }

    /** Responds with one of Kafka's errors. Any other exception is a bug. */
    static void fail(List<WireCall> calls, Throwable why) {
        if (why instanceof ApiException wrong) {
            calls.forEach(call -> call.refuse(wrong));
        } else {
            InternalErrors.QUEUE.add(why);
            calls.forEach(call -> call.refuse(Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    /** Runs work for some calls; an exception becomes an error response to each. */
    static void attempt(List<WireCall> calls, Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            fail(calls, exception);
        }
    }

    private void send(List<ByteBuffer> bytes) {
        if (!isAnswered) {
            isAnswered = true;
            onAnswer.accept(bytes);
        }
    }
}
