package io.windlass.edge.http.handler;

import io.windlass.base.check.Invariant;
import io.windlass.edge.request.Percent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the value for a method and a path.
 *
 * <pre>
 *   /v1/accounts/{id}          a segment is literal text or {name}
 *   /v1/accounts/{id}/freeze
 * </pre>
 *
 * <p>Literal text is tried before {@code {name}}; the search backtracks if a branch has no match for the path and
 * method. Parameters are percent-decoded after the path is split at {@code /}.
 *
 * <p>Filled before it is used; then read from any thread.
 *
 * @param <T> the type of the route targets
 */
public final class PathTrie<T> {
    /** Deeper than any route; bounds the work for a hostile path. */
    private static final int DEPTH_MAX = 32;

    private final Node<T> root = new Node<>();
    private final Map<String, Node<T>> literalPaths = new HashMap<>();

    /** The result of a look-up. */
    public sealed interface Match<T> {
        /**
         * A route matches.
         *
         * @param target the route's target
         * @param values the decoded parameters, in the order of the path
         */
        record Found<T>(T target, List<String> values) implements Match<T> {}

        /** There is no such path. */
        record Absent<T>() implements Match<T> {}

        /** The path exists, but only for other methods. */
        record OtherMethod<T>(Set<String> allowed) implements Match<T> {}

        /** A segment is not percent-encoded UTF-8. */
        record BadEncoding<T>() implements Match<T> {}
    }

    /** Adds a route; each pair of method and pattern must be unique. */
    public void add(String method, String pattern, T target) {
        Invariant.hold(pattern.startsWith("/"), "a path begins with a slash: " + pattern);
        Node<T> node = root;
        boolean isLiteral = true;
        for (String segment : pattern.substring(1).split("/", -1)) {
            if (!segment.startsWith("{")) {
                node = node.literals.computeIfAbsent(segment, key -> new Node<>());
            } else {
                Invariant.hold(segment.endsWith("}"), "a parameter is a whole segment: " + pattern);
                isLiteral = false;
                node.parameter = Optional.of(node.parameter.orElseGet(Node::new));
                node = node.parameter.get();
            }
        }
        Invariant.hold(node.targets.put(method, target) == null, "declared twice: " + method + pattern);
        if (isLiteral) {
            literalPaths.put(pattern, node);
        }
    }

    /** Looks up the route for {@code method} and a {@code path} that is still percent-encoded. */
    public Match<T> find(String method, String path) {
        Node<T> literal = literalPaths.get(path);
        if (literal != null && literal.targets.containsKey(method)) {
            return new Match.Found<>(literal.targets.get(method), List.of());
        }
        if (!path.startsWith("/")) {
            return new Match.Absent<>();
        }
        String[] segments = path.substring(1).split("/", DEPTH_MAX + 1);
        if (segments.length > DEPTH_MAX) {
            return new Match.Absent<>();
        }
        for (int i = 0; i < segments.length; i++) {
            Optional<String> decoded = Percent.decode(segments[i]);
            if (decoded.isEmpty()) {
                return new Match.BadEncoding<>();
            }
            segments[i] = decoded.get();
        }
        return new Search<T>(method, segments).run(root);
    }

    private static final class Node<T> {
        private final Map<String, Node<T>> literals = new HashMap<>();
        private Optional<Node<T>> parameter = Optional.empty();
        private final Map<String, T> targets = new TreeMap<>();
    }

    /** One walk down the trie. */
    private static final class Search<T> {
        private final String method;
        private final String[] segments;
        private final List<String> values = new ArrayList<>(2);
        private final Set<String> allowed = new TreeSet<>();

        Search(String method, String[] segments) {
            this.method = method;
            this.segments = segments;
        }

        Match<T> run(Node<T> root) {
            Optional<T> target = walk(root, 0);
            if (target.isPresent()) {
                return new Match.Found<>(target.get(), values);
            }
            return allowed.isEmpty() ? new Match.Absent<>() : new Match.OtherMethod<>(allowed);
        }

        private Optional<T> walk(Node<T> node, int depth) {
            if (depth == segments.length) {
                allowed.addAll(node.targets.keySet());
                return Optional.ofNullable(node.targets.get(method));
            }
            Node<T> literal = node.literals.get(segments[depth]);
            Optional<T> found = literal == null ? Optional.empty() : walk(literal, depth + 1);
            if (found.isEmpty() && node.parameter.isPresent() && !segments[depth].isEmpty()) {
                found = walkValue(node.parameter.get(), depth, segments[depth]);
            }
            return found;
        }

        private Optional<T> walkValue(Node<T> next, int depth, String value) {
            int before = values.size();
            values.add(value);
            Optional<T> found = walk(next, depth + 1);
            if (found.isEmpty()) {
                values.subList(before, values.size()).clear();
            }
            return found;
        }
    }
}
