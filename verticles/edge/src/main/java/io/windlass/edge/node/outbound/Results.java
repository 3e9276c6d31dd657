package io.windlass.edge.node.outbound;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import java.util.Map;

/** Converts local replies and HTTP response bodies to call results. */
final class Results {
    private Results() {}

    static CallResult of(Reply reply) {
        return reply.answer() instanceof Answer.Accepted accepted
                ? result(accepted.success().status(), accepted.document())
                : of(Problem.of(reply.answer()));
    }

    static CallResult of(Problem problem) {
        return result(problem.status(), problem);
    }

    private static CallResult result(int status, Document document) {
        return CallResult.of(status, members(JsonWriter.write(document)));
    }

    /** Parses a JSON object; returns no members if {@code body} is anything else. */
    static JsonMembers members(Buffer body) {
        return JsonReader.read(body.getBytes()) instanceof Read.Good<Map<String, Object>> good
                ? new JsonMembers(good.value())
                : JsonMembers.NONE;
    }
}
