package io.windlass.kernel.record;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import java.util.ArrayList;
import java.util.List;

/**
 * The form of a list of records, texts or whole numbers.
 *
 * @param item the form of an item
 * @param countMax the maximum number of items
 * @param code the error code for an invalid value
 */
record ListForm(ClientForm item, long countMax, String code) implements ClientForm, FieldType<Object> {
    @Override
    public FieldType<Object> type() {
        return this;
    }

    @Override
    public Result.Shape shape() {
        return item instanceof RecordForm form
                ? new Result.Many(form.properties().result())
                : new Result.Value(this, example());
    }

    @Override
    public String example() {
        return "[" + Examples.json(item) + "]";
    }

    @Override
    public boolean isText() {
        return false;
    }

    @Override
    public void tell(String name, Object value, DocumentWriter out) {
        List<?> values = (List<?>) value;
        if (item instanceof RecordForm form) {
            out.list(name, values.stream().map(form::document).toList());
        } else if (!item.isText()) {
            out.decimals(name, values.stream().map(Long.class::cast).toList(), 0);
        } else {
            out.texts(name, values.stream().map(String.class::cast).toList());
        }
    }

    @Override
    public Read<Object> read(String name, Object raw) {
        if (!(raw instanceof List<?> list) || list.size() > countMax) {
            return Read.bad(code, name, name + " must be a list of at most " + countMax);
        }
        List<Object> values = new ArrayList<>();
        for (Object one : list) {
            Read<Object> read = item.type().read(name + "/" + values.size(), one);
            if (read instanceof Read.Bad<Object> bad) {
                return bad;
            }
            values.add(((Read.Good<Object>) read).value());
        }
        return Read.good(List.copyOf(values));
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "array");
            out.number("maxItems", countMax);
            out.object("items", item.type().schema());
        };
    }
}
