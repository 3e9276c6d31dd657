package io.windlass.metrics.scrape.job;

import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.syntax.Regex;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** A list of {@code relabel_config}. Thread-safe. */
public final class Relabeling {
    public static final Relabeling NONE = new Relabeling(List.of());

    /** The text that all rules may join and write for one set of labels. */
    private static final int CHARS_MAX = 1 << 20;

    private static final List<String> MEMBERS =
            List.of("source_labels", "separator", "target_label", "regex", "modulus", "replacement");
    private static final Map<String, String> USUAL =
            Map.of("separator", ";", "regex", "(.*)", "replacement", "$1", "modulus", "0");

    private final List<Step> steps;

    private enum Action {
        REPLACE(true),
        KEEP(false),
        DROP(false),
        KEEPEQUAL(true, "separator", "regex", "modulus", "replacement"),
        DROPEQUAL(true, "separator", "regex", "modulus", "replacement"),
        HASHMOD(true),
        LABELMAP(false),
        LABELDROP(false, "source_labels", "separator", "target_label", "modulus", "replacement"),
        LABELKEEP(false, "source_labels", "separator", "target_label", "modulus", "replacement"),
        LOWERCASE(true, "replacement"),
        UPPERCASE(true, "replacement");

        private final boolean needsTarget;
        private final String refused;

        Action(boolean needsTarget, String... refused) {
            this.needsTarget = needsTarget;
            this.refused = String.join(" ", refused);
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Step(
            Action action,
            List<String> sources,
            String separator,
            Regex.Anchored regex,
            long modulus,
            String target,
            String replacement) {}

    private Relabeling(List<Step> steps) {
        this.steps = steps;
    }

    /** Reads the list {@code name}; {@code memory} counts the bytes of its expressions. */
    static Relabeling read(Section job, String name, LongConsumer memory) {
        return new Relabeling(
                job.sections(name).stream().map(one -> step(one, memory)).toList());
    }

    private static Step step(Section rule, LongConsumer memory) {
        Action action = action(rule);
        for (String name : MEMBERS) {
            if (action.refused.contains(name) && isSet(rule, name)) {
                throw rule.invalid(name, "the action " + action.word() + " does not take it");
            }
        }
        if (action.needsTarget && !rule.has("target_label")) {
            throw rule.invalid("target_label", "the action " + action.word() + " needs it");
        }
        long modulus = rule.number("modulus").orElse(0L);
        if (action == Action.HASHMOD && modulus == 0) {
            throw rule.invalid("modulus", "the action hashmod needs one from 1");
        }
        Step step = new Step(
                action,
                rule.labelNames("source_labels"),
                text(rule, "separator"),
                regex(rule, memory),
                modulus,
                text(rule, "target_label"),
                text(rule, "replacement"));
        rule.end();
        return step;
    }

    private static Action action(Section rule) {
        String word = rule.text("action").orElse("replace");
        List<String> words = Arrays.stream(Action.values()).map(Action::word).toList();
        if (!words.contains(word.toLowerCase(Locale.ROOT))) {
            throw rule.invalid("action", "it has to be one of " + words);
        }
        return Action.valueOf(word.toUpperCase(Locale.ROOT));
    }

    private static boolean isSet(Section rule, String name) {
        return rule.has(name) && !rule.node().path(name).asText().equals(USUAL.get(name));
    }

    /** A member without a value is the empty text, not the default. */
    private static String text(Section rule, String name) {
        return rule.text(name).orElse(rule.node().has(name) ? "" : USUAL.getOrDefault(name, ""));
    }

    private static Regex.Anchored regex(Section rule, LongConsumer memory) {
        String expression = text(rule, "regex");
        try {
            return new Regex.Anchored(expression, memory);
        } catch (QueryException malformed) {
            throw rule.invalid("regex", malformed.getMessage());
        }
    }

    /**
     * Changes {@code labels} in place. They have no empty values, before and after.
     *
     * @return whether they are kept
     * @throws QueryException if the rules make too much text
     */
    public boolean apply(Map<String, String> labels) {
        Pass pass = new Pass(labels);
        return steps.stream().allMatch(pass::keeps);
    }

    /** One set of labels on its way through the rules. */
    private static final class Pass {
        private final Map<String, String> labels;
        private long chars;

        Pass(Map<String, String> labels) {
            this.labels = labels;
        }

        boolean keeps(Step step) {
            StringJoiner joined = new StringJoiner(step.separator());
            for (String source : step.sources()) {
                count(step.separator().length() + value(source).length());
                joined.add(value(source));
            }
            String text = joined.toString();
            return switch (step.action()) {
                case KEEP -> step.regex().matches(text);
                case DROP -> !step.regex().matches(text);
                case KEEPEQUAL -> text.equals(value(step.target()));
                case DROPEQUAL -> !text.equals(value(step.target()));
                default -> {
                    change(step, text);
                    yield true;
                }
            };
        }

        private void change(Step step, String text) {
            switch (step.action()) {
                case HASHMOD -> set(step.target(), hash(text, step.modulus()));
                case LOWERCASE -> set(step.target(), cased(text, false));
                case UPPERCASE -> set(step.target(), cased(text, true));
                case LABELDROP -> labels.keySet().removeIf(step.regex()::matches);
                case LABELKEEP -> labels.keySet().removeIf(name -> !step.regex().matches(name));
                case LABELMAP -> new TreeMap<>(labels).forEach((name, value) -> map(step, name, value));
                default -> replace(step, text);
            }
        }

        private void map(Step step, String name, String value) {
            step.regex().expand(name, step.replacement()).ifPresent(other -> set(other, value));
        }

        private void replace(Step step, String text) {
            Optional<String> value = step.regex().expand(text, step.replacement());
            if (value.isPresent()) {
                boolean isTemplate = step.target().contains("$");
                set(isTemplate ? step.regex().expand(text, step.target()).orElseThrow() : step.target(), value.get());
            }
        }

        private String value(String name) {
            return labels.getOrDefault(name, "");
        }

        private void set(String name, String value) {
            count(name.length() + value.length());
            if (value.isEmpty()) {
                labels.remove(name);
            } else if (!name.isEmpty()) {
                labels.put(name, value);
            }
        }

        private void count(int more) {
            chars += more;
            if (chars > CHARS_MAX) {
                throw QueryException.badData("relabeling makes more than 1 MiB of labels");
            }
        }
    }

    /** Maps letter by letter as Go does, so that {@code ß} stays one letter. */
    private static String cased(String text, boolean isUpper) {
        StringBuilder result = new StringBuilder();
        text.codePoints()
                .map(one -> isUpper ? Character.toUpperCase(one) : Character.toLowerCase(one))
                .forEach(result::appendCodePoint);
        return result.toString();
    }

    /** The remainder of the last eight bytes of the MD5 sum. */
    private static String hash(String text, long modulus) {
        try {
            byte[] sum = MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
            return Long.toString(Long.remainderUnsigned(ByteBuffer.wrap(sum).getLong(Long.BYTES), modulus));
        } catch (NoSuchAlgorithmException inEveryJdk) {
            throw new IllegalStateException(inEveryJdk);
        }
    }
}
