package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;

/** The named schemas of the document. Identical bodies share a schema. Used on one thread. */
final class Schemas {

    private final ObjectNode schemas;
    private final Map<ObjectNode, String> names = new HashMap<>();

    /** Adds to the schemas of the components. */
    Schemas(ObjectNode schemas) {
        this.schemas = schemas;
    }

    /**
     * Returns a reference to {@code schema}, registering it as {@code name} unless an equal one
     * exists.
     */
    ObjectNode reference(String name, ObjectNode schema) {
        String known = names.get(schema);
        if (known == null) {
            known = name;
            for (int i = 2; schemas.has(known); i++) {
                known = name + i;
            }
            schemas.set(known, schema);
            names.put(schema, known);
        }
        return Common.reference("schemas", known);
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
