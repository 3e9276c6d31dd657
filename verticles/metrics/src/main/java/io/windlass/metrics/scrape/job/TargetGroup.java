package io.windlass.metrics.scrape.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.json.DecodeException;
import io.windlass.edge.json.StrictReader;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Targets with the same labels, before relabeling. */
public record TargetGroup(List<String> targets, Map<String, String> labels) {
    private static final int TEXT_BYTES = 64;

    /**
     * Reads the groups of a file or of an answer.
     *
     * @param meta a label that says where they are from
     * @throws QueryException if they are malformed
     */
    public static List<TargetGroup> list(byte[] bytes, String meta, String source) {
        JsonNode all;
        try {
            all = StrictReader.readLeniently(new String(bytes, StandardCharsets.UTF_8));
        } catch (DecodeException malformed) {
            throw QueryException.badData(malformed.getMessage());
        }
        if (!all.isArray() && !all.isMissingNode() && !all.isNull()) {
            throw QueryException.badData(
                    "discovered targets have to be a list, as" + " [{\"targets\":[\"127.0.0.1:9100\"]}]");
        }
        List<TargetGroup> groups = new ArrayList<>();
        for (JsonNode one : all) {
            TargetGroup group = read(Section.of(one, "[" + groups.size() + "]"));
            group.labels.put(meta, source);
            groups.add(group);
        }
        return groups;
    }

    static TargetGroup read(Section group) {
        if (!group.node().has("targets") && !group.node().has("labels")) {
            throw group.invalid("targets", "it is missing");
        }
        return new TargetGroup(group.texts("targets"), group.textsByName("labels"));
    }

    /** Its memory. */
    public long bytes() {
        return targets.stream().mapToLong(TargetGroup::bytes).sum()
                + labels.keySet().stream().mapToLong(TargetGroup::bytes).sum()
                + labels.values().stream().mapToLong(TargetGroup::bytes).sum();
    }

    private static long bytes(String text) {
        return (long) TEXT_BYTES + text.length();
    }
}
