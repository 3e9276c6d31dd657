package io.windlass.edge.http.socket;

import io.windlass.edge.access.Caller;
import io.windlass.edge.http.endpoint.EndpointHandler;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.edge.request.QueryString;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves the messages of one caller from the table of endpoints. Used on an event loop. */
final class StreamService {
    private final PathTrie<HttpHandler> handlers;
    private final Caller caller;
    private final Subscriptions subscriptions;

    StreamService(PathTrie<HttpHandler> handlers, Caller caller) {
        this.handlers = handlers;
        this.caller = caller;
        this.subscriptions = new Subscriptions(handlers, caller);
    }

    /**
     * Serves a message; {@code answer} is called once, now or later.
     *
     * @param events receives the events of the client's subscriptions
     */
    void serve(byte[] bytes, Subscriptions.Outlet events, Consumer<StreamAnswer> answer) {
        OneAnswer<StreamAnswer> one = answer(Optional.empty(), answer);
        one.attempt(() -> read(bytes, events, one));
    }

    /** Ends the subscriptions of a client that has gone. */
    void end() {
        subscriptions.end();
    }

    private static OneAnswer<StreamAnswer> answer(Optional<String> id, Consumer<StreamAnswer> onAnswer) {
        return new OneAnswer<>(InternalErrors.HTTP, () -> StreamAnswer.failed(id), onAnswer);
    }

    private void read(byte[] bytes, Subscriptions.Outlet events, Consumer<StreamAnswer> answer) {
        Read<Map<String, Object>> read = JsonReader.read(bytes);
        if (read instanceof Read.Bad<Map<String, Object>> bad) {
            answer.accept(StreamAnswer.error(Optional.empty(), Problem.of(bad.why())));
            return;
        }
        Map<String, Object> message = ((Read.Good<Map<String, Object>>) read).value();
        Optional<String> id = StreamRequest.id(message);
        if (id.isPresent() && Subscriptions.isAbout(message)) {
            answer.accept(subscriptions
                    .take(message, id.get(), events)
                    .map(problem -> StreamAnswer.reply(id.get(), problem))
                    .orElse(StreamAnswer.NONE));
            return;
        }
        Read<StreamRequest> request = id.isEmpty()
                ? Read.bad("invalid-id", "id", "id must be a text of 1 to 64 characters")
                : StreamRequest.read(message);
        if (request instanceof Read.Bad<StreamRequest> bad) {
            answer.accept(StreamAnswer.error(id, Problem.of(bad.why())));
        } else {
            serve(((Read.Good<StreamRequest>) request).value(), id.orElseThrow(), answer);
        }
    }

    private void serve(StreamRequest request, String id, Consumer<StreamAnswer> onAnswer) {
        OneAnswer<StreamAnswer> answer = answer(Optional.of(id), onAnswer);
        answer.attempt(() -> find(request, id, answer)
                .map(problem -> StreamAnswer.reply(id, problem))
                .ifPresent(answer));
    }

    private Optional<Problem> find(StreamRequest request, String id, Consumer<StreamAnswer> answer) {
        PathTrie.Match<HttpHandler> match = handlers.find(request.method(), request.path());
        return switch (match) {
            case PathTrie.Match.Found<HttpHandler> found
            when found.target() instanceof EndpointHandler<?> handler ->
                call(handler, found, request, reply -> answer.accept(StreamAnswer.reply(id, reply)));
            case PathTrie.Match.OtherMethod<HttpHandler> other -> {
                String allowed = String.join(", ", other.allowed());
                yield Optional.of(Problem.of(ProblemKind.METHOD_NOT_ALLOWED, "the path takes " + allowed));
            }
            case PathTrie.Match.BadEncoding<HttpHandler> _ ->
                Optional.of(Problem.of(
                        ProblemKind.ofMalformed(QueryString.MALFORMED), "the path is not percent-encoded UTF-8"));
            default -> Optional.of(Problem.of(ProblemKind.NOT_FOUND, "there is no endpoint at this path"));
        };
    }

    private Optional<Problem> call(
            EndpointHandler<?> handler,
            PathTrie.Match.Found<HttpHandler> found,
            StreamRequest request,
            Consumer<Reply> onReply) {
        long startNanos = System.nanoTime();
        Optional<Problem> refusal = Gate.refuse(caller, request.path(), request.query())
                .or(() -> Gate.refuse(caller, handler.call().permission()));
        if (refusal.isEmpty()) {
            refusal = handler.call()
                    .serve(
                            caller,
                            handler.call()
                                    .reader()
                                    .read(caller.principal(), found.values(), request.query(), request.body()),
                            reply -> {
                                handler.meter().answered(Problem.statusOf(reply.answer()), startNanos);
                                onReply.accept(reply);
                            });
        }
        refusal.ifPresent(problem -> handler.meter().answered(problem.status(), startNanos));
        return refusal;
    }
}
