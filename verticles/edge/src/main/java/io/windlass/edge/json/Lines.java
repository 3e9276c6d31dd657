package io.windlass.edge.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the lines of the members in a tree of {@link StrictReader}. */
public final class Lines {
    private Lines() {}

    /** The members of an object, with their lines. */
    @SuppressWarnings("unchecked") // The inherited deepCopy narrows a generic result.
    static final class LinedObject extends ObjectNode {
        private static final long serialVersionUID = 1;

        final transient Map<String, Integer> lines = new LinkedHashMap<>();

        LinedObject() {
            super(JsonNodeFactory.instance);
        }
    }

    /**
     * The end of an error about a member, as {@code " (line 7)"}. A missing member has the first line of its object.
     * The result is empty for a text of one line, and for a tree from another source.
     */
    public static String of(JsonNode object, String member) {
        if (!(object instanceof LinedObject lined) || lined.lines.isEmpty()) {
            return "";
        }
        Integer line = lined.lines.get(member);
        return " (line " + (line == null ? lined.lines.values().iterator().next() : line) + ")";
    }
}
