package io.windlass.edge.http.openapi;

import io.windlass.kernel.endpoint.Endpoint;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names operations and schemas; code generators derive method and class names from them. */
final class Names {
    private Names() {}

    /** For example {@code getAccountBalance}. */
    static String operation(Endpoint<?> endpoint) {
        return endpoint.method().name().toLowerCase(Locale.ROOT) + subject(endpoint.path());
    }

    /** The resource name of a path: {@code /v1/accounts/{account_id}/balance} is AccountBalance. */
    static String subject(String path) {
        String[] segments = path.substring(1).split("/", -1);
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < segments.length; i++) {
            boolean isOne = i + 1 < segments.length && segments[i + 1].startsWith("{");
            if (!segments[i].startsWith("{") && !segments[i].equals("v1")) {
                name.append(isOne ? singular(segments[i]) : words(segments[i]));
            }
        }
        return name.toString();
    }

    /** The name of one element of a list. */
    static String singular(String list) {
        String words = words(list);
        if (words.endsWith("ies")) {
            return words.substring(0, words.length() - 3) + "y";
        }
        if (words.endsWith("sses")) {
            return words.substring(0, words.length() - 2);
        }
        return words.endsWith("s") ? words.substring(0, words.length() - 1) : words;
    }

    private static String words(String text) {
        return Stream.of(text.split("[^A-Za-z0-9]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }
}
