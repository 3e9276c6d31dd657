package io.windlass.metrics.ingest.push;

import io.windlass.base.wire.Hashes;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.WireException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The labels in the path of a push, which name its group.
 *
 * @param labels with {@code job}; a value may be empty
 */
public record GroupingKey(Map<String, String> labels) {
    /** The suffix of a name whose value is encoded. */
    public static final String BASE64 = "@base64";

    private static final String JOB = "job";
    private static final Pattern NAME = Pattern.compile("(?!__)[a-zA-Z_][a-zA-Z0-9_]*");
    private static final Pattern PLAIN = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.:-]*");

    public GroupingKey {
        labels = new TreeMap<>(labels);
    }

    /**
     * Parses a path such as {@code job/backup/instance/db1}.
     *
     * @throws WireException if it is malformed
     */
    public static GroupingKey parse(String path) {
        String[] segments = path.replaceFirst("/$", "").split("/", -1);
        if (segments.length % 2 != 0) {
            throw new WireException("the path has a label without a value: write a value that is empty or has a"
                    + " slash as NAME@base64/VALUE");
        }
        Map<String, String> labels = new TreeMap<>();
        for (int i = 0; i < segments.length; i += 2) {
            boolean isEncoded = segments[i].endsWith(BASE64);
            String name = segments[i].replaceFirst(BASE64 + "$", "");
            checkName(name);
            if (labels.put(name, isEncoded ? decoded(segments[i + 1]) : segments[i + 1]) != null) {
                throw new WireException("the path has the label " + name + " twice");
            }
        }
        if (labels.get(JOB).isEmpty()) {
            throw new WireException("the name of the job is empty");
        }
        return new GroupingKey(labels);
    }

    /** Decodes the path of a URL for {@link #parse}. A value with {@code %2F} stays one value. */
    public static String unescaped(String path) {
        List<String> all = new ArrayList<>();
        int count = 0;
        for (String escaped : path.split("/", -1)) {
            String text = URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
            boolean isValue = count++ % 2 == 1;
            all.add(
                    isValue && text.contains("/")
                            ? segments(all.remove(all.size() - 1), text)
                            : text.replace("/", "%2F"));
        }
        return String.join("/", all);
    }

    /** Whether a series can belong to this group. */
    boolean covers(Labels series) {
        return labels.entrySet().stream()
                .allMatch(one -> series.get(one.getKey()).equals(one.getValue()));
    }

    /** Whether another group can have a series of this one. */
    boolean overlaps(GroupingKey other) {
        return labels.entrySet().stream()
                        .allMatch(one -> other.labels
                                .getOrDefault(one.getKey(), one.getValue())
                                .equals(one.getValue()))
                && !equals(other);
    }

    private static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new WireException("the path has the invalid label name \"" + name + "\"");
        }
    }

    private static String decoded(String value) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(value.replace("=", ""));
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException malformed) {
            throw new WireException("\"" + value + "\" is not UTF-8 in URL-safe base64");
        }
    }

    /** The canonical path of the group. */
    public String path() {
        StringJoiner path = new StringJoiner("/", "/metrics/", "");
        path.add(segments(JOB, labels.get(JOB)));
        labels.forEach((name, value) -> {
            if (!name.equals(JOB)) {
                path.add(segments(name, value));
            }
        });
        return path.toString();
    }

    private static String segments(String name, String value) {
        if (PLAIN.matcher(value).matches()) {
            return name + "/" + value;
        }
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return name
                + BASE64
                + "/"
                + (value.isEmpty() ? "=" : Base64.getUrlEncoder().encodeToString(bytes));
    }

    /** The name of the group on the log. */
    String hash() {
        var hash = Hashes.sha256Of128(path().getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(hash.high()) + "-" + Long.toHexString(hash.low());
    }

    /** The labels of a series of this group; those of the key win. */
    Labels over(Labels own) {
        Map<String, String> all = own.asMap();
        all.putAll(labels);
        return Labels.of(all);
    }
}
