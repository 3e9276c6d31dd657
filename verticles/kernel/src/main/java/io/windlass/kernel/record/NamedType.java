package io.windlass.kernel.record;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;

/** Gives a field type a class of its own, so that {@link Property#type} can name it. */
public abstract class NamedType<T> implements FieldType<T> {
    private final FieldType<T> type;

    protected NamedType(FieldType<T> type) {
        this.type = type;
    }

    @Override
    public Read<T> read(String name, Object raw) {
        return type.read(name, raw);
    }

    @Override
    public Read<T> sought(String name, Object raw) {
        return type.sought(name, raw);
    }

    @Override
    public Document schema() {
        return type.schema();
    }
}
