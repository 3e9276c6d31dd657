package io.windlass.edge.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.kernel.endpoint.Grant;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The texts of a path and of grants that name a key in the log, or open its answer. They must never change. */
final class KeyScope {
    private KeyScope() {}

    /** The decoded segments of a path, with a 0 between them. */
    static String segments(String path) {
        return path.indexOf('%') < 0 ? path.replace('/', '\0') : String.join("\0", decoded(path));
    }

    static List<String> decoded(String path) {
        return Stream.of(path.split("/", -1))
                .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), UTF_8))
                .toList();
    }

    static String text(List<Grant> grants, boolean onlyPrefixed) {
        List<String> lines = new ArrayList<>();
        for (Grant grant : grants) {
            if (!onlyPrefixed || !grant.prefix().isEmpty()) {
                lines.add(grant.system() + ":" + grant.action().word() + ":" + grant.prefix());
            }
        }
        Collections.sort(lines);
        return String.join("\n", lines);
    }
}
