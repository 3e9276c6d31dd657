package io.windlass.metrics.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes label names that clients escape for a URL path: {@code U__k8s_2e_pod__name} is {@code
 * k8s.pod_name}.
 */
final class EscapedNames {
    private static final String PREFIX = "U__";

    /** Two underscores, or a code point in hexadecimal between underscores. */
    private static final Pattern ESCAPE = Pattern.compile("_((?:10|\\p{XDigit})?\\p{XDigit}{0,4})_");

    private EscapedNames() {}

    static String unescape(String name) {
        if (!name.startsWith(PREFIX)) {
            return name;
        }
        return ESCAPE.matcher(name.substring(PREFIX.length()))
                .replaceAll(found -> Matcher.quoteReplacement(character(found.group(1))));
    }

    private static String character(String digits) {
        return digits.isEmpty() ? "_" : Character.toString(Integer.parseInt(digits, 16));
    }
}
