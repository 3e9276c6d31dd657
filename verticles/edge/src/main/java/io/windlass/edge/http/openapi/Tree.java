package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.math.BigDecimal;
import java.util.List;

/** Writes a document into a tree of JSON nodes. */
final class Tree implements DocumentWriter {
    private final ObjectNode node = object();

    private Tree() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** The members of a document. */
    static ObjectNode of(Document document) {
        Tree tree = new Tree();
        document.write(tree);
        return tree.node;
    }

    @Override
    public void text(String name, String value) {
        node.put(name, value);
    }

    @Override
    public void number(String name, long value) {
        node.put(name, value);
    }

    @Override
    public void decimal(String name, long units, int places) {
        node.put(name, BigDecimal.valueOf(units, places));
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        ArrayNode array = node.putArray(name);
        units.forEach(value -> array.add(BigDecimal.valueOf(value, places)));
    }

    @Override
    public void flag(String name, boolean value) {
        node.put(name, value);
    }

    @Override
    public void absent(String name) {
        node.putNull(name);
    }

    @Override
    public void object(String name, Document value) {
        node.set(name, of(value));
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        ArrayNode array = node.putArray(name);
        values.forEach(value -> array.add(of(value)));
    }

    @Override
    public void texts(String name, List<String> values) {
        ArrayNode array = node.putArray(name);
        values.forEach(array::add);
    }
}
