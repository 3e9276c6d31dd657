package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.QueryException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One expansion of a label or annotation in the language of Go's text/template. It is bounded in
 * steps, depth and length.
 */
public final class Template {

    private static final int CHARS_MAX = 10_000;
    private static final int STEPS_MAX = 50_000;
    private static final int DEPTH_MAX = 250;

    /** The ways in which a list of nodes ends. */
    private enum Exit {
        END,
        BREAK,
        CONTINUE
    }

    private final StringBuilder text = new StringBuilder();
    private final TemplateScope scope;
    private final Map<String, List<TemplateNode>> defined;

    /** The variables of each open block, the innermost first. */
    private final Deque<Map<String, Object>> variables = new ArrayDeque<>();

    private int steps;

    private Template(TemplateScope scope, Map<String, List<TemplateNode>> defined) {
        this.scope = scope;
        this.defined = defined;
    }

    /**
     * Parses a template without expanding it.
     *
     * @throws TemplateException if it is malformed
     */
    public static void check(String text) {
        TemplateParser.parse(text, TemplateScope.VARIABLES);
    }

    /** Expands a template. On failure returns the error as text, as Prometheus does. */
    public static String expand(String text, TemplateScope scope) {
        if (!text.contains("{{")) {
            return text;
        }
        try {
            TemplateParser.Tree tree = TemplateParser.parse(text, TemplateScope.VARIABLES);
            Template template = new Template(scope, tree.defined());
            Map<String, Object> given = scope.variables();
            template.variables.push(given);
            template.run(tree.nodes(), given.get("$"));
            return template.text.toString();
        } catch (TemplateException | QueryException trouble) {
            return "<error expanding template: " + trouble.getMessage() + ">";
        }
    }

    static void checkLength(CharSequence text) {
        if (text.length() > CHARS_MAX) {
            throw new TemplateException("the text becomes too long");
        }
    }

    TemplateScope scope() {
        return scope;
    }

    /** Counts a node or an operand. */
    void step() {
        if (++steps > STEPS_MAX) {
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
            checkLength(text);
            if (exit != Exit.END) {
                return exit;
            }
        }
        return Exit.END;
    }

    private Exit run(TemplateNode node, Object data) {
        if (node instanceof TemplateNode.Text plain) {
            text.append(plain.text());
        } else if (node instanceof TemplateNode.Value value) {
            Object result = value.expression().evaluate(this, data);
            text.append(value.expression().assigns() ? "" : TemplateValues.text(result));
        } else if (node instanceof TemplateNode.Call call) {
            call(call.name(), call.argument().evaluate(this, data));
        } else if (node instanceof TemplateNode.Jump jump) {
            return jump.isBreak() ? Exit.BREAK : Exit.CONTINUE;
        } else {
            enter();
            Exit exit = block((TemplateNode.Block) node, data);
            variables.pop();
            return exit;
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
        for (Map.Entry<?, ?> item : items(value).entrySet()) {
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
