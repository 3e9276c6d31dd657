package io.windlass.edge.http.socket;

import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.partition.Reply;
import java.util.Optional;

/**
 * A message from the server over a WebSocket.
 *
 * <pre>
 *   {"op":"reply","id":"7","status":200,"body":{...},"position":"1:18","replayed":true}
 *   {"op":"error","id":"7","status":400,"body":{"type":"/problems/unknown-op",...}}
 * </pre>
 *
 * @param op {@code reply} to a request, {@code error} if the message was not a valid request
 * @param id the request id, if it could be read
 * @param status as in HTTP
 * @param body as in HTTP, a problem document included
 * @param tail the members that correspond to HTTP headers
 */
record StreamAnswer(String op, Optional<String> id, int status, Document body, Document tail) implements Document {
    private static final Document NOTHING = out -> {};

    /** Marks a request that was served and needs no response. */
    static final StreamAnswer NONE = new StreamAnswer("", Optional.empty(), 0, NOTHING, NOTHING);

    /** The response to a message that could not be parsed. */
    static StreamAnswer error(Optional<String> id, Problem problem) {
        return new StreamAnswer("error", id, problem.status(), problem, retryAfter(problem));
    }

    /** The response to a refused request. */
    static StreamAnswer reply(String id, Problem problem) {
        return new StreamAnswer("reply", Optional.of(id), problem.status(), problem, retryAfter(problem));
    }

    /** The response after an exception; {@code id} is empty if it had not been parsed yet. */
    static StreamAnswer failed(Optional<String> id) {
        return id.isEmpty() ? error(id, Problem.FAILED) : reply(id.get(), Problem.FAILED);
    }

    /** The response that carries a reply of the service. */
    static StreamAnswer reply(String id, Reply reply) {
        if (!(reply.answer() instanceof Answer.Accepted accepted)) {
            Problem problem = Problem.of(reply.answer());
            return new StreamAnswer("reply", Optional.of(id), problem.status(), problem, out -> {
                where(reply, out);
                retryAfter(problem).write(out);
            });
        }
        return new StreamAnswer(
                "reply", Optional.of(id), accepted.success().status(), accepted.document(), out -> where(reply, out));
    }

    @Override
    public void write(DocumentWriter out) {
        out.text("op", op);
        id.ifPresent(text -> out.text("id", text));
        out.number("status", status);
        out.object("body", body);
        tail.write(out);
    }

    private static void where(Reply reply, DocumentWriter out) {
        if (!reply.positions().isEmpty()) {
            out.text("position", reply.position());
        }
        if (reply.replayed()) {
            out.flag("replayed", true);
        }
    }

    private static Document retryAfter(Problem problem) {
        return problem.retryAfterSeconds() == 0
                ? NOTHING
                : out -> out.number("retry_after", problem.retryAfterSeconds());
    }
}
