package io.windlass.kernel.record;

import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Result;

/**
 * The form of a single value.
 *
 * @param type parses the value
 * @param example a valid value
 * @param isText whether the value is a JSON string
 * @param teller writes the value
 */
record ValueForm(FieldType<Object> type, String example, boolean isText, Teller teller) implements ClientForm {
    /** Writes a value. */
    interface Teller {
        void tell(String name, Object value, DocumentWriter out);
    }

    @Override
    public Result.Shape shape() {
        return new Result.Value(type, example);
    }

    @Override
    public void tell(String name, Object value, DocumentWriter out) {
        teller.tell(name, value, out);
    }
}
