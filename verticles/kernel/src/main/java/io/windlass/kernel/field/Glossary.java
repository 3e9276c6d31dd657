package io.windlass.kernel.field;

import io.windlass.base.check.Invariant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Descriptions of the request and answer members whose types carry none, and details of routes and their parameters.
 *
 * @param sentences keyed by member name, by object and member as in {@code Account.state}, by route as in
 *     {@code GET /v1/holds}, or by query parameter as in {@code ?cut} and {@code GET /v1/holds?limit}
 */
public record Glossary(Map<String, String> sentences) {
    /** A glossary without any sentence. */
    public static final Glossary EMPTY = new Glossary(Map.of());

    /** Parses lines such as {@code amount: The money that is moved.} */
    public static Glossary of(String lines) {
        Map<String, String> sentences = new HashMap<>();
        for (String line : lines.lines().toList()) {
            int colon = line.indexOf(": ");
            Invariant.hold(colon > 0, "a line of a glossary has no name: " + line);
            String before = sentences.put(line.substring(0, colon), line.substring(colon + 2));
            Invariant.hold(before == null, "a glossary has two sentences for a name: " + line);
        }
        return new Glossary(Map.copyOf(sentences));
    }

    /** This glossary together with {@code other}, whose sentences win. */
    public Glossary and(Glossary other) {
        Map<String, String> both = new HashMap<>(sentences);
        both.putAll(other.sentences);
        return new Glossary(Map.copyOf(both));
    }

    /** The sentence with exactly this key. */
    public Optional<String> about(String key) {
        return Optional.ofNullable(sentences.get(key));
    }

    /**
     * The description of a member.
     *
     * @param object the name of the schema that contains the member
     */
    public Optional<String> about(String object, String member) {
        String own = sentences.get(object + "." + member);
        return Optional.ofNullable(own == null ? sentences.get(member) : own);
    }
}
