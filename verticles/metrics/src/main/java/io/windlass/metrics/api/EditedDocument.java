package io.windlass.metrics.api;

import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.config.AlertingException;
import java.io.IOException;
import java.util.Optional;

/**
 * A PUT or DELETE of a definition that obeys {@code If-Match}. It compares the tag at one version
 * of the tenant's entries, and writes only on top of that version. Used by workers.
 *
 * @param read answers the GET of the same path
 */
record EditedDocument(Entries entries, ApiHandler.Call read, ApiHandler.Call write) implements ApiHandler.Call {
    private static final int ATTEMPTS_MAX = 10;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    @Override
    public ApiAnswer answer(ApiRequest asked) throws IOException {
        String tags = asked.parameters().header(Parameters.IF_MATCH);
        if (tags.isEmpty()) {
            return write.answer(asked);
        }
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Optional<Long> version = Optional.of(entries.version(asked.tenant()));
            ApiAnswer now = read.answer(asked);
            if (now.status() != OK && now.status() != NOT_FOUND) {
                return now;
            }
            Optional<String> tag = now.status() == OK ? Optional.of(now.tag()) : Optional.empty();
            if (!Preconditions.hold(tags, tag)) {
                return ApiAnswer.problem(Problem.of(Answer.rejected(Preconditions.Refusal.PRECONDITION_FAILED)));
            }
            try {
                return write.answer(new ApiRequest(
                        asked.tenant(), asked.path(), asked.parameters(), asked.body(), version, asked.isAbandoned()));
            } catch (Entries.Outdated changed) {
                // Alerts change the version too, so the document may still have the tag.
            }
        }
        throw AlertingException.unavailable("the alerts change too quickly: try again");
    }
}
