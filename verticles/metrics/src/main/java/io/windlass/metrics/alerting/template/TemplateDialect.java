package io.windlass.metrics.alerting.template;

import java.util.List;
import java.util.regex.Pattern;

/** The uses of templates, which differ in functions, variables, length and escaping. */
enum TemplateDialect {
    /** Labels and annotations, as in Prometheus. */
    RULE,
    /** Fields of notifications, as in Alertmanager. */
    TEXT,
    /** As {@link #TEXT}, with values escaped for HTML. */
    HTML;

    private static final int RULE_CHARS_MAX = 10_000;
    private static final int CONTEXT_CHARS = 16;
    private static final Pattern LINK_START = Pattern.compile("(?i)(?:href|src)\\s*=\\s*[\"']?$");
    private static final Pattern FOREIGN_SCHEME = Pattern.compile("(?i)(?!https?:|mailto:)[^/:]*+:");

    /** A text that is written to HTML as it is. */
    record Markup(String html) {}

    List<String> variables() {
        return this == RULE ? TemplateScope.VARIABLES : List.of("$");
    }

    int charsMax() {
        return this == RULE ? RULE_CHARS_MAX : Template.CHARS_MAX;
    }

    /** The text of a value that follows {@code before}. */
    String printed(Object value, StringBuilder before) {
        String text = TemplateValues.text(value);
        if (this != HTML || value instanceof Markup) {
            return text;
        }
        String context = before.substring(Math.max(0, before.length() - CONTEXT_CHARS));
        if (LINK_START.matcher(context).find() && FOREIGN_SCHEME.matcher(text).lookingAt()) {
            // Go's mark for a link that could run a script.
            return "#ZgotmplZ";
        }
        String escaped = TemplateFunctions.escapedForHtml(text);
        // A space would end an attribute that has no quotes.
        return context.endsWith("=") ? escaped.replaceAll("\\s", "&#32;") : escaped;
    }
}
