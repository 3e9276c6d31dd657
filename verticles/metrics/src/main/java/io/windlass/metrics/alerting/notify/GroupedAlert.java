package io.windlass.metrics.alerting.notify;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An alert as a notification tells it.
 *
 * @param startsAt in milliseconds, as {@code endsAt}, which counts only once it has ended
 * @param value the sample of its rule; empty if there is none
 */
public record GroupedAlert(
        Map<String, String> labels,
        Map<String, String> annotations,
        boolean firing,
        long startsAt,
        long endsAt,
        String generatorUrl,
        String value) {

    /** The annotation in which the node says why the alert may be wrong. */
    public static final String WARNING = "windlass_warning";

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int SEPARATOR = 0xff;
    private static final long FRAME_CHARS = 200;

    /** The order of Alertmanager: by job, by instance, then by all labels. */
    static final Comparator<GroupedAlert> ORDER = by("job")
            .thenComparing(by("instance"))
            .thenComparingInt(alert -> alert.labels.size())
            .thenComparing(GroupedAlert::compareLabels);

    private static Comparator<GroupedAlert> by(String label) {
        return Comparator.comparing(alert -> alert.labels.get(label), Comparator.nullsLast(String::compareTo));
    }

    private static int compareLabels(GroupedAlert one, GroupedAlert other) {
        TreeSet<String> names = new TreeSet<>(one.labels.keySet());
        names.addAll(other.labels.keySet());
        Comparator<String> order = Comparator.nullsFirst(String::compareTo);
        return names.stream()
                .mapToInt(name -> order.compare(one.labels.get(name), other.labels.get(name)))
                .filter(sign -> sign != 0)
                .findFirst()
                .orElse(0);
    }

    public String fingerprint() {
        return fingerprint(labels);
    }

    /** The fingerprint of Prometheus: FNV-1a of the sorted names and values. */
    public static String fingerprint(Map<String, String> labels) {
        long hash = FNV_OFFSET;
        for (Map.Entry<String, String> label : new TreeMap<>(labels).entrySet()) {
            hash = added(added(hash, label.getKey()), label.getValue());
        }
        return HexFormat.of().toHexDigits(hash);
    }

    private static long added(long before, String text) {
        long hash = before;
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ Byte.toUnsignedInt(next)) * FNV_PRIME;
        }
        return (hash ^ SEPARATOR) * FNV_PRIME;
    }

    /** About the length of its text. */
    long chars() {
        return FRAME_CHARS + labels.toString().length() + annotations.toString().length() + generatorUrl.length();
    }
}
