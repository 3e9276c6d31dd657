package io.windlass.metrics.config;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The section {@code otlp} of a {@code prometheus.yml}.
 *
 * @param isPromoted tells the attributes of a resource that become labels of all its series
 * @param escapes whether names get underscores for their other characters
 * @param addsSuffixes whether the name of a metric ends with its unit and type
 * @param keepsIdentifying whether {@code target_info} has the attributes of {@code job} and {@code instance}
 */
public record OtlpOptions(
        Predicate<String> isPromoted, boolean escapes, boolean addsSuffixes, boolean keepsIdentifying) {
    private static final List<String> STRATEGIES = List.of(
            "UnderscoreEscapingWithSuffixes",
            "UnderscoreEscapingWithoutSuffixes",
            "NoUTF8EscapingWithSuffixes",
            "NoTranslation");

    public static final OtlpOptions USUAL = read(Section.empty());

    /** Reads and ends the section. */
    public static OtlpOptions read(Section otlp) {
        boolean promotesAll = otlp.flag("promote_all_resource_attributes", false);
        Set<String> promoted = Set.copyOf(otlp.texts("promote_resource_attributes"));
        Set<String> ignored = Set.copyOf(otlp.texts("ignore_resource_attributes"));
        String strategy = otlp.text("translation_strategy").orElse(STRATEGIES.get(0));
        if (!STRATEGIES.contains(strategy)) {
            throw otlp.invalid("translation_strategy", "it has to be one of " + STRATEGIES);
        }
        for (String name : List.of("convert_histograms_to_nhcb", "promote_scope_metadata")) {
            if (otlp.flag(name, false)) {
                otlp.unsupported(name, "it is not supported: let the collector do that");
            }
        }
        boolean keepsIdentifying = otlp.flag("keep_identifying_resource_attributes", false);
        otlp.end();
        return new OtlpOptions(
                key -> (promotesAll || promoted.contains(key)) && !ignored.contains(key),
                strategy.startsWith("Underscore"),
                strategy.endsWith("WithSuffixes"),
                keepsIdentifying);
    }
}
