package io.windlass.edge.kafkawire;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.partition.Reply;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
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
     * Adds a change of the topic or group {@code name} to the audit trail, then runs {@code then}.
     */
    void record(String name, Reply reply, Runnable then) {
        session.caller()
                .record("kafka " + key().name + " " + name, Problem.statusOf(reply.answer()), () -> attempt(then));
    }

    /**
     * Records the changes of {@code names}, which have the {@code replies}, then runs {@code then}.
     */
    void record(List<String> names, List<Reply> replies, Runnable then) {
        int[] open = {names.size() + 1};
        Runnable countDown = () -> {
            open[0]--;
            if (open[0] == 0) {
                then.run();
            }
        };
        for (int i = 0; i < names.size(); i++) {
            record(names.get(i), replies.get(i), countDown);
        }
        attempt(countDown);
    }

    ApiKeys key() {
        return header.apiKey();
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
        ResponseHeader head = new ResponseHeader(header.correlationId(), (short) 0);
        send(List.of(RequestUtils.serialize(head.data(), (short) 0, response, (short) 0)));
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
        AbstractResponse response = request.getErrorResponse(why);
        if (response == null) {
            end();
        } else {
            answer(response.data());
        }
    }

    /** Runs {@code part} if {@code reply} is a success; otherwise refuses the call. */
    void ifAccepted(Reply reply, Runnable part) {
        Errors error = WireErrors.of(reply.answer());
        attempt(() -> {
            if (error == Errors.NONE) {
                part.run();
            } else {
                refuse(error);
            }
        });
    }

    /** Runs a part of the call; an exception becomes an error response. */
    void attempt(Runnable part) {
        attempt(List.of(this), part);
    }

    /** Runs work that several calls share; an exception becomes an error response to each. */
    static void attempt(List<WireCall> calls, Runnable part) {
        try {
            part.run();
        } catch (ApiException wrong) {
            calls.forEach(call -> call.refuse(wrong));
        } catch (RuntimeException | Error exception) {
            InternalErrors.QUEUE.add(exception);
            calls.forEach(call -> call.refuse(Errors.UNKNOWN_SERVER_ERROR));
        }
    }

    private void send(List<ByteBuffer> bytes) {
        if (!isAnswered) {
            isAnswered = true;
            onAnswer.accept(bytes);
        }
    }
}
