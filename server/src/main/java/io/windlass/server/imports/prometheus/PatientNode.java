package io.windlass.server.imports.prometheus;

import io.vertx.core.buffer.Buffer;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.util.Set;

/** Sends requests that may be repeated, and repeats them for two minutes while the node is busy. */
record PatientNode(NodeApi api) {
    private static final Set<Integer> BUSY = Set.of(429, 503);
    private static final int ATTEMPTS = 120;
    private static final long PAUSE_MILLIS = 1_000;
    private static final int PROBLEM = 300;

    NodeApi.Response send(String method, String path, String type, Buffer body)
            throws IOException, InterruptedException {
        NodeApi.Response answer = api.exchange(method, path, type, body);
        for (int i = 1; i < ATTEMPTS && BUSY.contains(answer.status()); i++) {
            Thread.sleep(PAUSE_MILLIS);
            answer = api.exchange(method, path, type, body);
        }
        return answer;
    }

    static boolean isRefusal(NodeApi.Response answer) {
        return answer.status() >= PROBLEM;
    }

    /** Returns a success, and throws for a refusal with {@code subject} in front of its reason. */
    static NodeApi.Response check(String subject, NodeApi.Response answer) throws IOException {
        if (isRefusal(answer)) {
            throw new IOException(subject + ": " + reason(answer));
        }
        return answer;
    }

    /** The reason in a problem document, or in an answer of the Prometheus API. */
    static String reason(NodeApi.Response answer) {
        return answer.json().containsKey("detail")
                ? answer.detail()
                : answer.json().getString("error", answer.body().toString().strip());
    }
}
