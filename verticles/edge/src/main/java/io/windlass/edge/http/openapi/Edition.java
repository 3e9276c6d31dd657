package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.field.FieldType;

/** The editions of the OpenAPI document. They describe the same routes. */
public enum Edition {
    /** Keeps the signatures of generated clients. Anything that would change one stands in an extension. */
    STABLE("/openapi.json"),

    /** Declares those parameters and types in standard OpenAPI, so generated clients can use them. */
    COMPLETE("/openapi-complete.json");

    /** The member of an operation that lists the parameters which a released route has gained. */
    static final String ADDED_PARAMETERS = "x-windlass-parameters";

    private final String path;

    Edition(String path) {
        this.path = path;
    }

    /** The path at which a node serves this edition. */
    public String path() {
        return path;
    }

    /** Turns the stable {@code document} into this edition. */
    void apply(ObjectNode document) {
        if (this == COMPLETE) {
            document.findParents(ADDED_PARAMETERS).forEach(one -> declareParameters((ObjectNode) one));
            document.findParents(FieldType.DECIMAL_EXTENSION).forEach(one -> declareDecimal((ObjectNode) one));
        }
    }

    private static void declareParameters(ObjectNode operation) {
        operation.withArrayProperty("parameters").addAll((ArrayNode) operation.remove(ADDED_PARAMETERS));
    }

    private static void declareDecimal(ObjectNode schema) {
        if (schema.get("type").isArray()) {
            schema.putArray("type").add("number").add("null");
        } else {
            schema.put("type", "number");
        }
        // Without a format, some generators choose a float of 32 bits.
        schema.put("format", "double");
    }
}
