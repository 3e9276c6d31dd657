package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.record.words.RowWriter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/**
 * The codec of a record: its components in declaration order.
 *
 * @param type the record's class
 * @param components in the order of their declaration
 */
record RecordKind(Class<?> type, List<Component> components) implements Kind {
    private static final ClassValue<RecordKind> ALL = new ClassValue<>() {
        @Override
        protected RecordKind computeValue(Class<?> type) {
            Invariant.hold(type.isRecord(), type.getName() + " is not a record");
            return new RecordKind(
                    type,
                    Arrays.stream(type.getRecordComponents())
                            .map(one -> component(type, one))
                            .toList());
        }
    };

    static RecordKind of(Class<?> type) {
        return ALL.get(type);
    }

    private static Component component(Class<?> type, RecordComponent declared) {
        String where = type.getSimpleName() + "." + declared.getName();
        Width width = declared.getAnnotation(Width.class);
        Since since = declared.getAnnotation(Since.class);
        return new Component(
                declared,
                where,
                width == null
                        ? Kinds.of(declared.getGenericType(), where)
                        : Kinds.narrow(declared.getType(), width.value(), where),
                since == null ? 1 : since.value(),
                Handles.accessor(declared));
    }

    @Override
    public void write(Object value, Sink sink) {
        for (Component component : components) {
            component.kind().write(component.of(value), sink);
        }
    }

    @Override
    public Object read(Source source, int version) {
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            Component component = components.get(i);
            values[i] = component.since() > version
                    ? component.kind().nothing()
                    : component.kind().read(source, version);
        }
        return Handles.make(type, values);
    }

    @Override
    public Object nothing() {
        return Handles.make(
                type, components.stream().map(one -> one.kind().nothing()).toArray());
    }

    @Override
    public int newest() {
        return components.stream()
                .mapToInt(one -> Math.max(one.since(), one.kind().newest()))
                .max()
                .orElse(1);
    }

    @Override
    public void skip(RowPlace row) {
        components.forEach(component -> component.kind().skip(row));
    }

    @Override
    public void put(Object value, RowWriter row) {
        for (Component component : components) {
            component.kind().put(component.of(value), row);
        }
    }

    @Override
    public Object take(RowReader row) {
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = components.get(i).kind().take(row);
        }
        return Handles.make(type, values);
    }
}
