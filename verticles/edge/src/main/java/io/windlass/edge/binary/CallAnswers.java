package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Reply;

/** Renders replies to calls, with the same JSON bodies as HTTP. */
final class CallAnswers {
    private CallAnswers() {}

    /** Answers with a reply of the service. */
    static CallReply of(Reply reply) {
        int flags = reply.replayed() ? CallReply.REPLAYED : 0;
        if (reply.answer() instanceof Answer.Accepted accepted) {
            int status = accepted.success().status();
            return new CallReply(status, flags, 0, reply.position(), json(accepted.document()));
        }
        return of(Problem.of(reply.answer()), flags, reply.position());
    }

    /** Renders a problem that did not come from the service. */
    static CallReply of(Problem problem) {
        return of(problem, 0, "");
    }

    private static CallReply of(Problem problem, int flags, String position) {
        return new CallReply(problem.status(), flags, problem.retryAfterSeconds(), position, json(problem));
    }

    private static ByteBuf json(Document document) {
        Buffer bytes = JsonWriter.write(document);
        return Unpooled.wrappedBuffer(bytes.getBytes());
    }
}
