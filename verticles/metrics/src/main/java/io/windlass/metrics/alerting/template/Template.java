package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.limits.QueryException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One expansion of a label, an annotation or a field of a notification, in the language of Go's
 * text/template. It is bounded in steps, depth and length.
 */
public final class Template {

    /** The longest text of any dialect, also between two functions. */
    static final int CHARS_MAX = 4 << 20;

    private static final String ERROR = "<error expanding template: ";
    private static final int RULE_STEPS_MAX = 50_000;
    private static final int CHARS_PER_STEP = 16;
    private static final int DEPTH_MAX = 250;

    /** The ways in which a list of nodes ends. */
    private enum Exit {
        END,
        BREAK,
        CONTINUE
    }

    private final StringBuilder text = new StringBuilder();
    private final LinkEncoder links = new LinkEncoder();
    private final TemplateDialect dialect;
    private final TemplateScope scope;
    private final Map<String, List<TemplateNode>> defined;

    /** The variables of each open block, the innermost first. */
    private final Deque<Map<String, Object>> variables = new ArrayDeque<>();

    private long stepsLeft;

    Template(TemplateDialect dialect, TemplateScope scope, Map<String, List<TemplateNode>> defined, long stepsMax) {
        this.dialect = dialect;
        this.stepsLeft = stepsMax;
        this.scope = scope;
        this.defined = defined;
    }

    /**
     * Parses a template without expanding it.
     *
     * @throws TemplateException if it is malformed
     */
    public static void check(String text) {
        TemplateParser.parse(text, TemplateDialect.RULE);
    }

    /** Expands a template. On failure returns the error as text, as Prometheus does. */
    public static String expand(String text, TemplateScope scope) {
        if (!text.contains("{{")) {
            return text;
        }
        try {
            TemplateParser.Tree tree = TemplateParser.parse(text, TemplateDialect.RULE);
            Template template = new Template(TemplateDialect.RULE, scope, tree.defined(), RULE_STEPS_MAX);
            template.write(tree.nodes(), scope.variables());
            return template.written();
        } catch (TemplateException | QueryException trouble) {
            return error(trouble);
        }
    }

    /** The warning for an expansion of a sample that has failed; none if other labels or alerts would cure it. */
    public static Optional<String> warning(String expanded) {
        int start = expanded.lastIndexOf(ERROR);
        return Optional.of(expanded)
                .filter(text -> start >= 0 && text.endsWith(">"))
                .map(text -> text.substring(start + ERROR.length(), text.length() - 1))
                .filter(why -> !why.matches("index out of range.*|.*\"\".*"))
                .map(why -> "it fails on a sample alert: " + why);
    }

    static String error(RuntimeException trouble) {
        return ERROR + trouble.getMessage() + ">";
    }

    /** Expands {@code nodes} over the variable {@code $} of {@code given}. */
    void write(List<TemplateNode> nodes, Map<String, Object> given) {
        variables.push(given);
        run(nodes, given.get("$"));
    }

    String written() {
        return text.toString();
    }

    long stepsLeft() {
        return stepsLeft;
    }

    TemplateDialect dialect() {
        return dialect;
    }

    static void checkLength(CharSequence text) {
        checkLength(text, CHARS_MAX);
    }

    private static void checkLength(CharSequence text, int charsMax) {
        if (text.length() > charsMax) {
            throw new TemplateException("the text becomes too long");
        }
    }

    TemplateScope scope() {
        return scope;
    }

    /** Counts a node or an operand. */
    void step() {
        spend(1);
    }

    /** Counts the work of reading or making {@code value}, which grows with its size. */
    <T> T weighed(T value) {
        if (value instanceof String made) {
            spend(made.length() / CHARS_PER_STEP);
        } else if (value instanceof List<?> list) {
            spend(list.size());
        } else if (value instanceof Map<?, ?> map) {
            spend(map.size());
        }
        return value;
    }

    /** Counts the result of a function. */
    Object made(Object result) {
        if (result instanceof String made) {
            checkLength(made, dialect.charsMax());
        }
        return weighed(result);
    }

    private void spend(int steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new TemplateException("the template runs too long");
        }
    }

    Object variable(String name) {
        return holder(name).get(name);
    }

    /** Declares a variable in the innermost block, or changes one that is declared. */
    void assign(String name, Object value, boolean declares) {
        (declares ? variables.element() : holder(name)).put(name, value);
    }

    private Map<String, Object> holder(String name) {
        for (Map<String, Object> block : variables) {
            if (block.containsKey(name)) {
                return block;
            }
        }
        throw new TemplateException("undefined variable \"" + name + "\"");
    }

    private Exit run(List<TemplateNode> nodes, Object data) {
        for (TemplateNode node : nodes) {
            step();
            Exit exit = run(node, data);
            checkLength(text, dialect.charsMax());
            if (exit != Exit.END) {
                return exit;
            }
        }
        return Exit.END;
    }

    private Exit run(TemplateNode node, Object data) {
        switch (node) {
            case TemplateNode.Text plain -> {
                text.append(weighed(plain.text()));
                links.follow(dialect == TemplateDialect.HTML ? plain.text() : "");
            }
            case TemplateNode.Value value -> {
                Object result = value.expression().evaluate(this, data);
                if (!value.expression().assigns()) {
                    Object encoded = links.encoded(result, value.expression().isUrl());
                    text.append(weighed(dialect.printed(encoded, text)));
                }
            }
            case TemplateNode.Call call -> call(call.name(), call.argument().evaluate(this, data));
            case TemplateNode.Jump jump -> {
                return jump.isBreak() ? Exit.BREAK : Exit.CONTINUE;
            }
            case TemplateNode.Block block -> {
                enter();
                Exit exit = block(block, data);
                variables.pop();
                return exit;
            }
        }
        return Exit.END;
    }

    private void enter() {
        if (variables.size() > DEPTH_MAX) {
            throw new TemplateException("templates call each other too deeply");
        }
        variables.push(new HashMap<>());
    }

    private void call(String name, Object argument) {
        if (!defined.containsKey(name)) {
            throw new TemplateException("template \"" + name + "\" not defined");
        }
        enter();
        assign("$", argument, true);
        run(defined.get(name), argument);
        variables.pop();
    }

    private Exit block(TemplateNode.Block block, Object data) {
        Object value = block.of().evaluate(this, data);
        if (!TemplateValues.isTrue(value)) {
            return run(block.otherwise(), data);
        }
        if (!block.kind().equals("range")) {
            return run(block.body(), block.kind().equals("with") ? value : data);
        }
        for (Map.Entry<?, ?> item : items(weighed(value)).entrySet()) {
            block.of().assign(this, item.getKey(), item.getValue());
            enter();
            Exit exit = run(block.body(), item.getValue());
            variables.pop();
            if (exit == Exit.BREAK) {
                break;
            }
        }
        return Exit.END;
    }

    private Map<?, ?> items(Object value) {
        if (value instanceof Map<?, ?> map) {
            return new TreeMap<>(map);
        }
        Map<Long, Object> items = new TreeMap<>();
        if (value instanceof List<?> list) {
            list.forEach(item -> items.put((long) items.size(), item));
        } else if (value instanceof Long count) {
            for (long i = 0; i < count; i++) {
                step();
                items.put(i, i);
            }
        } else {
            throw new TemplateException("range can't iterate over " + TemplateValues.text(value));
        }
        return items;
    }
}
