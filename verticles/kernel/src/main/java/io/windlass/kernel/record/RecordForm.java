package io.windlass.kernel.record;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The form of a record as a JSON object.
 *
 * @param properties the record's properties
 */
record RecordForm(Properties properties) implements ClientForm, FieldType<Object> {
    private static final String UNKNOWN_FIELD = "unknown-field";

    @Override
    public FieldType<Object> type() {
        return this;
    }

    @Override
    public Result.Shape shape() {
        return new Result.One(properties.result());
    }

    @Override
    public String example() {
        return properties.all().stream()
                .map(one -> Examples.quoted(one.name()) + ":" + Examples.json(one.form()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public boolean isText() {
        return false;
    }

    @Override
    public void tell(String name, Object value, DocumentWriter out) {
        out.object(name, document(value));
    }

    Document document(Object value) {
        return out -> properties.tell(value, out);
    }

    @Override
    public Read<Object> read(String name, Object raw) {
        if (!(raw instanceof Map<?, ?> members)) {
            return Read.bad(INVALID_FIELD, name, name + " must be an object");
        }
        Map<String, Object> values = new HashMap<>();
        for (ClientProperty property : properties.all()) {
            Read<Object> read = property.read(name, members.get(property.name()));
            if (read instanceof Read.Bad<Object> bad) {
                return bad;
            }
            values.put(property.name(), ((Read.Good<Object>) read).value());
        }
        for (Object member : members.keySet()) {
            if (!values.containsKey(member)) {
                String where = name + "/" + Malformed.escaped((String) member);
                return Read.bad(UNKNOWN_FIELD, where, where + " is not a member of " + name);
            }
        }
        return Read.good(properties.make(0, one -> values.get(one.name())));
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "object");
            out.object(
                    "properties", members -> properties.all().forEach(one -> members.object(one.name(), one.schema())));
            out.texts(
                    "required",
                    properties.all().stream()
                            .filter(ClientProperty::isRequired)
                            .map(ClientProperty::name)
                            .toList());
        };
    }
}
