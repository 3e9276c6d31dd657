package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data that a released version has written opens whole (T51): everything reads as it did, and a
 * write that is sent again gets its first answer, but for the rank, which is that of today. Format
 * 1 has a snapshot, files of old ids, accounts in all states, and leaderboards with a revocation.
 * Format 2 has the same on three partitions, and data of every other system.
 */
@Tag("quick")
class ReleasedDataIT {
    /** Shortly after format 2 was written. The node lives then, or its samples would expire. */
    private static final String WRITTEN = "@2026-12-26 07:00:00";

    @TempDir
    private Path data;

    @Test
    void theFirstFormatReadsAsItDid() throws IOException {
        compare("/released/format-1", Launch.on(data), (path, answer) -> answer);
    }

    @Test
    void theSecondFormatReadsAsItDid() throws IOException {
        String library = Commands.run(data, "faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD");
        Launch then = Launch.on(data)
                .under(
                        "env",
                        "TZ=UTC",
                        "LD_PRELOAD=" + library,
                        "FAKETIME=" + WRITTEN,
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0");
        compare("/released/format-2", then, ReleasedDataIT::lasting);
    }

    /** Drops the node's port, and the rank in the answer to a repeated score. */
    private static JsonNode lasting(String path, JsonNode answer) {
        for (JsonNode payment : answer.findParents("checkout_url")) {
            String page = URI.create(payment.get("checkout_url").asText()).getPath();
            ((ObjectNode) payment).put("checkout_url", page);
        }
        if (path.endsWith("/scores")) {
            ((ObjectNode) answer).remove("rank");
        }
        return answer;
    }

    private void compare(String format, Launch launch, BiFunction<String, JsonNode, JsonNode> kept) throws IOException {
        unpack(format + ".zip");
        JsonNode answers;
        try (InputStream text = getClass().getResourceAsStream(format + "-answers.json")) {
            answers = new ObjectMapper().readTree(text);
        }
        try (RunningServer server = launch.with("log.segment.bytes=1048576").startReady()) {
            Client http = server.client();
            List<Executable> checks = new ArrayList<>();
            for (JsonNode read : answers.get("reads")) {
                String path = read.get(0).asText();
                JsonNode now = kept.apply(path, http.get(path).json());
                checks.add(() -> assertAnswer(kept.apply(path, read.get(1)), now, path));
            }
            for (JsonNode sent : answers.get("again")) {
                String body = sent.get(1).toString();
                String path = sent.get(0).asText();
                JsonNode now = http.post(path, body).json();
                checks.add(() -> assertAnswer(kept.apply(path, sent.get(2)), now, body));
            }
            assertAll(checks);
        }
    }

    private void unpack(String name) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }

    /** Later versions may add members, and change none. */
    private static void assertAnswer(JsonNode expected, JsonNode actual, String of) {
        assertEquals(expected, known(expected, actual), of);
    }

    private static JsonNode known(JsonNode expected, JsonNode actual) {
        if (expected.isObject() && actual.isObject()) {
            ObjectNode known = ((ObjectNode) actual).deepCopy();
            known.retain(expected.properties().stream()
                    .map(member -> member.getKey())
                    .toList());
            expected.properties().forEach(member -> {
                JsonNode value = actual.path(member.getKey());
                known.set(member.getKey(), known(member.getValue(), value));
            });
            return known;
        }
        if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
            Iterator<JsonNode> values = actual.elements();
            var known = new ObjectMapper().createArrayNode();
            expected.forEach(one -> known.add(known(one, values.next())));
            return known;
        }
        return actual;
    }
}
