package io.windlass.edge.external.s3;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bucket and the prefix of keys in it.
 *
 * @param prefix empty, or ends with a slash
 */
public record S3Place(String bucket, String prefix) {
    private static final Pattern FORM =
            Pattern.compile("(?i:s3)://([A-Za-z0-9][\\w.-]{1,254})((?:/[^/\\p{Cntrl}]+)*)/*");

    /** Parses {@code s3://bucket/prefix}; empty for any other text. */
    public static Optional<S3Place> read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || (parts.group(2) + "/").matches(".*/\\.\\.?/.*")) {
            return Optional.empty();
        }
        return Optional.of(new S3Place(parts.group(1), (parts.group(2) + "/").substring(1)));
    }

    @Override
    public String toString() {
        String whole = "s3://" + bucket + "/" + prefix;
        return whole.substring(0, whole.length() - 1);
    }
}
