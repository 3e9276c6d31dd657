package io.windlass.metrics.scrape.job;

import io.windlass.metrics.config.Section;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The limits of a job; 0 stands for none.
 *
 * @param samples of one scrape, after relabeling
 * @param labels of one series
 * @param dropped how many dropped targets are listed
 */
public record Limits(
        long bodyBytes, long samples, long labels, long nameBytes, long valueBytes, long targets, long dropped) {
    static final Limits NONE = new Limits(0, 0, 0, 0, 0, 0, 0);

    private static final Pattern SIZE = Pattern.compile("0|(\\d{1,12}(?:\\.\\d{1,9})?)(?:([KMGTPE])i?)?B");
    private static final int UNIT = 1_024;

    /** Reads the limits; those that are missing or 0 are {@code usual}. */
    static Limits read(Section config, Limits usual) {
        return new Limits(
                size(config, "body_size_limit").filter(size -> size > 0).orElse(usual.bodyBytes),
                limit(config, "sample_limit", usual.samples),
                limit(config, "label_limit", usual.labels),
                limit(config, "label_name_length_limit", usual.nameBytes),
                limit(config, "label_value_length_limit", usual.valueBytes),
                limit(config, "target_limit", usual.targets),
                limit(config, "keep_dropped_targets", usual.dropped));
    }

    private static long limit(Section config, String name, long usual) {
        return config.number(name).filter(limit -> limit > 0).orElse(usual);
    }

    private static Optional<Long> size(Section config, String name) {
        Matcher size = SIZE.matcher(config.text(name).orElse("0"));
        if (!size.matches()) {
            throw config.invalid(name, "it has to be a size such as 10MB");
        }
        int power = size.group(2) == null ? 0 : 1 + "KMGTPE".indexOf(size.group(2));
        return Optional.ofNullable(size.group(1))
                .map(number -> (long) (Double.parseDouble(number) * Math.pow(UNIT, power)));
    }

    /** Whether {@code count} is beyond {@code limit}. */
    public static boolean exceeds(long count, long limit) {
        return limit > 0 && count > limit;
    }

    /** The limit that the labels of a series exceed. */
    Optional<String> exceededBy(Map<String, String> series) {
        if (exceeds(series.size(), labels)) {
            return Optional.of("label_limit");
        }
        if (nameBytes > 0 && series.keySet().stream().anyMatch(one -> bytes(one) > nameBytes)) {
            return Optional.of("label_name_length_limit");
        }
        return valueBytes > 0 && series.values().stream().anyMatch(one -> bytes(one) > valueBytes)
                ? Optional.of("label_value_length_limit")
                : Optional.empty();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
