package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.limits.QueryException;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The named templates that the fields of notifications may call. Immutable. */
public final class TemplateLibrary {

    public static final TemplateLibrary EMPTY = new TemplateLibrary(Map.of());

    /** The length of the text that precedes an error. */
    private static final int FAILED_CHARS_MAX = 100_000;

    private final Map<String, List<TemplateNode>> defined;

    private TemplateLibrary(Map<String, List<TemplateNode>> defined) {
        this.defined = defined;
    }

    /**
     * Adds files, each also as a template of its own name. A later definition replaces an earlier.
     *
     * @throws TemplateException if one is malformed
     */
    public TemplateLibrary with(Map<String, String> files) {
        Map<String, List<TemplateNode>> all = new HashMap<>(defined);
        files.forEach((name, text) -> {
            TemplateParser.Tree tree = TemplateParser.parse(text, TemplateDialect.TEXT);
            all.put(name, tree.nodes());
            all.putAll(tree.defined());
        });
        return new TemplateLibrary(all);
    }

    /**
     * Parses a field without expanding it.
     *
     * @return the templates that it calls and that nobody defines
     * @throws TemplateException if it is malformed
     */
    public List<String> missing(String field) {
        TemplateParser.Tree tree = TemplateParser.parse(field, TemplateDialect.TEXT);
        return tree.called().stream()
                .filter(name -> !defined.containsKey(name) && !tree.defined().containsKey(name))
                .toList();
    }

    /**
     * The templates that a file defines and does not call itself.
     *
     * @throws TemplateException if it is malformed
     */
    public static List<String> roots(String file) {
        TemplateParser.Tree tree = TemplateParser.parse(file, TemplateDialect.TEXT);
        return tree.defined().keySet().stream()
                .filter(name -> !tree.called().contains(name))
                .sorted()
                .toList();
    }

    /** Begins the expansion of the fields of one notification, which share {@code stepsMax}. */
    public Fields over(TemplateStruct data, long nowMillis, long stepsMax) {
        return new Fields(data, new TemplateScope(Map.of(), 0, nowMillis, any -> List.of()), stepsMax);
    }

    /**
     * Expands fields. A failure stands in the text, so that the notification is still sent. Not
     * thread-safe.
     */
    public final class Fields {
        /** A field gets these steps even if those before it have used up theirs. */
        private static final int STEPS_MIN = 2_000;

        private final TemplateStruct data;
        private final TemplateScope scope;
        private long stepsLeft;

        private Fields(TemplateStruct data, TemplateScope scope, long stepsMax) {
            this.data = data;
            this.scope = scope;
            this.stepsLeft = stepsMax;
        }

        public String text(String field) {
            return expand(field, TemplateDialect.TEXT);
        }

        /** Expands a field whose values are escaped for HTML. */
        public String html(String field) {
            return expand(field, TemplateDialect.HTML);
        }

        private String expand(String field, TemplateDialect dialect) {
            if (!field.contains("{{")) {
                return field;
            }
            Map<String, List<TemplateNode>> all = new HashMap<>(defined);
            Template run = new Template(dialect, scope, all, Math.max(STEPS_MIN, stepsLeft));
            try {
                TemplateParser.Tree tree = TemplateParser.parse(field, dialect);
                all.putAll(tree.defined());
                run.write(tree.nodes(), new HashMap<>(Map.of("$", data)));
                return run.written();
            } catch (TemplateException
                    | QueryException
                    | DateTimeException
                    | ArithmeticException
                    | IllegalArgumentException trouble) {
                String start = run.written();
                return start.substring(0, Math.min(start.length(), FAILED_CHARS_MAX))
                        + dialect.printed(Template.error(trouble), new StringBuilder());
            } finally {
                stepsLeft = run.stepsLeft();
            }
        }
    }
}
