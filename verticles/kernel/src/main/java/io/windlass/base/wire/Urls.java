package io.windlass.base.wire;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the passwords of URLs out of answers and logs. */
public final class Urls {
    /** The text that stands for a password, as in Go and Prometheus. */
    public static final String MASK = "xxxxx";

    /** The regular expression for the part of a URL after its scheme and its login. */
    public static final String HOST_AND_PATH = "[A-Za-z0-9._\\[\\]:-]+([/?][A-Za-z0-9._~:/?\\[\\]!$&'()*+,;=%@-]*)?$";

    /** The regular expression for an HTTP URL with {@code user:password@}. */
    public static final String WITH_LOGIN = "^https?://[A-Za-z0-9._~!$&'()*+,;=%:-]*@" + HOST_AND_PATH;

    private static final Pattern PASSWORD = Pattern.compile("(://[^/?#\\s:\"]*:)([^/?#\\s\"]*)@");

    private Urls() {}

    /** Returns {@code text} with the password of each URL in it replaced by {@link #MASK}. */
    public static String masked(String text) {
        return PASSWORD.matcher(text).replaceAll("$1" + MASK + "@");
    }

    /** Returns {@code text} with the password of each URL in it changed. */
    public static String withPasswords(String text, UnaryOperator<String> change) {
        return PASSWORD.matcher(text)
                .replaceAll(url -> Matcher.quoteReplacement(url.group(1) + change.apply(url.group(2)) + "@"));
    }

    /** Whether {@code text} has a URL from an answer, whose password would be lost if stored. */
    public static boolean hasMask(String text) {
        return text.contains(":" + MASK + "@");
    }

    /** The message for a URL that {@link #hasMask}. */
    public static String maskRefusal(String field) {
        return field + " has " + MASK + " in place of its password: send the real one";
    }
}
