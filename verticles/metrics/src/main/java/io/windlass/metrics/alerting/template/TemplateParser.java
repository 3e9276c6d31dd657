package io.windlass.metrics.alerting.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Parses a template. Like Go, it refuses unknown functions and variables. */
final class TemplateParser {

    private static final int DEPTH_MAX = 200;
    private static final Set<String> BLOCKS = Set.of("if", "with", "range");

    /** Literal texts at even indexes, actions at odd ones. */
    private final List<String> pieces;

    private final Map<String, List<TemplateNode>> defined = new HashMap<>();
    private final Set<String> called = new TreeSet<>();
    private final TemplateDialect dialect;
    private List<String> variables;
    private int at;
    private int depth;
    private int loops;

    /**
     * A parsed template.
     *
     * @param defined the bodies of the named templates
     * @param called the names of the templates that it calls
     */
    record Tree(List<TemplateNode> nodes, Map<String, List<TemplateNode>> defined, Set<String> called) {}

    private TemplateParser(String text, TemplateDialect dialect) {
        this.pieces = pieces(text);
        this.variables = new ArrayList<>(dialect.variables());
        this.dialect = dialect;
    }

    /**
     * Parses {@code text}.
     *
     * @throws TemplateException if it is malformed
     */
    static Tree parse(String text, TemplateDialect dialect) {
        TemplateParser parser = new TemplateParser(text, dialect);
        List<TemplateNode> nodes = parser.nodes();
        if (parser.at < parser.pieces.size()) {
            throw new TemplateException("unexpected {{" + parser.pieces.get(parser.at) + "}}");
        }
        return new Tree(nodes, parser.defined, parser.called);
    }

    private static List<String> pieces(String text) {
        List<String> pieces = new ArrayList<>();
        int from = 0;
        boolean trimsAfter = false;
        while (true) {
            int open = text.indexOf("{{", from);
            String plain = open < 0 ? text.substring(from) : text.substring(from, open);
            plain = trimsAfter ? plain.stripLeading() : plain;
            if (open < 0) {
                pieces.add(plain);
                return pieces;
            }
            int close = close(text, open + 2);
            String action = text.substring(open + 2, close);
            boolean trimsBefore = isTrimMark(action, 0, 1);
            trimsAfter = isTrimMark(action, action.length() - 1, action.length() - 2);
            pieces.add(trimsBefore ? plain.stripTrailing() : plain);
            int end = action.length() - (trimsAfter ? 1 : 0);
            pieces.add(action.substring(trimsBefore ? 1 : 0, end).strip());
            from = close + 2;
        }
    }

    private static boolean isTrimMark(String action, int hyphen, int space) {
        return action.length() > 1 && action.charAt(hyphen) == '-' && Character.isWhitespace(action.charAt(space));
    }

    /** The index of the braces that close an action; those in strings and comments do not. */
    private static int close(String text, int from) {
        String awaited = "";
        int i = from;
        while (i < text.length()) {
            char next = text.charAt(i);
            if (awaited.isEmpty()) {
                if (text.startsWith("}}", i)) {
                    return i;
                }
                if (next == '"' || next == '`') {
                    awaited = String.valueOf(next);
                } else if (text.startsWith("/*", i)) {
                    awaited = "*/";
                }
            } else if (text.startsWith(awaited, i)) {
                i += awaited.length() - 1;
                awaited = "";
            } else if (next == '\\' && awaited.equals("\"")) {
                i++;
            }
            i++;
        }
        throw new TemplateException("unclosed action");
    }

    /** The nodes up to an {@code else} or {@code end} that belongs to an outer block. */
    private List<TemplateNode> nodes() {
        List<TemplateNode> nodes = new ArrayList<>();
        while (at < pieces.size()) {
            String piece = pieces.get(at);
            if (at % 2 == 0) {
                nodes.add(new TemplateNode.Text(piece));
            } else if (!piece.startsWith("/*")) {
                List<String> words = TemplateExpression.words(piece);
                if (words.get(0).equals("else") || words.get(0).equals("end")) {
                    return nodes;
                }
                at++;
                nodes.add(action(words));
                continue;
            }
            at++;
        }
        return nodes;
    }

    private TemplateNode action(List<String> words) {
        String word = words.get(0);
        List<String> rest = words.subList(1, words.size());
        return switch (word) {
            case "if", "with", "range" -> block(word, rest);
            case "template" -> call(rest);
            case "define", "block" -> {
                TemplateNode call = word.equals("block") ? call(rest) : new TemplateNode.Text("");
                define(name(rest));
                yield call;
            }
            case "break", "continue" -> {
                if (loops == 0) {
                    throw new TemplateException("{{" + word + "}} outside {{range}}");
                }
                yield new TemplateNode.Jump(word.equals("break"));
            }
            default -> new TemplateNode.Value(TemplateExpression.parse(words, variables, dialect));
        };
    }

    private static String name(List<String> words) {
        if (words.isEmpty() || !TemplateExpression.isQuoted(words.get(0))) {
            throw new TemplateException("the name of a template must be a string in quotes");
        }
        return TemplateExpression.unquoted(words.get(0));
    }

    private TemplateNode call(List<String> words) {
        String name = name(words);
        called.add(name);
        List<String> argument = words.size() > 1 ? words.subList(1, words.size()) : List.of("nil");
        return new TemplateNode.Call(name, TemplateExpression.parse(argument, variables, dialect));
    }

    /** Parses the body of a named template, which sees no outer variable or loop. */
    private void define(String name) {
        enter();
        List<String> outerVariables = variables;
        int outerLoops = loops;
        variables = new ArrayList<>(List.of("$"));
        loops = 0;
        defined.put(name, nodes());
        end("define", closing());
        variables = outerVariables;
        loops = outerLoops;
        depth--;
    }

    private TemplateNode block(String kind, List<String> condition) {
        enter();
        int declared = variables.size();
        TemplateExpression of = TemplateExpression.parse(condition, variables, dialect);
        int loop = kind.equals("range") ? 1 : 0;
        loops += loop;
        List<TemplateNode> body = nodes();
        loops -= loop;
        List<TemplateNode> otherwise = List.of();
        List<String> closing = closing();
        if (closing.size() > 1 && closing.get(0).equals("else") && BLOCKS.contains(closing.get(1))) {
            otherwise = List.of(block(closing.get(1), closing.subList(2, closing.size())));
        } else if (closing.equals(List.of("else"))) {
            otherwise = nodes();
            end(kind, closing());
        } else {
            end(kind, closing);
        }
        variables.subList(declared, variables.size()).clear();
        depth--;
        return new TemplateNode.Block(kind, of, body, otherwise);
    }

    private void enter() {
        if (++depth > DEPTH_MAX) {
            throw new TemplateException("a template may nest " + DEPTH_MAX + " blocks");
        }
    }

    private List<String> closing() {
        return at < pieces.size() ? TemplateExpression.words(pieces.get(at++)) : List.of();
    }

    private static void end(String kind, List<String> closing) {
        if (!closing.equals(List.of("end"))) {
            throw new TemplateException("{{" + kind + "}} has no {{end}}");
        }
    }
}
