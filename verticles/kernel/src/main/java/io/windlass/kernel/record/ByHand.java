package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.record.words.RowWriter;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * The codec of a record with its own {@code void write(Sink)} and {@code static read(Source)}
 * methods. A row stores the encoded record as one byte string.
 *
 * @param type the record's class
 * @param writer {@code (Object, Sink) void}
 * @param reader {@code (Source) Object}
 */
record ByHand(Class<?> type, MethodHandle writer, MethodHandle reader) implements Kind {
    /** The codec of {@code type}, if it declares those methods. */
    static Optional<Kind> of(Class<?> type) {
        return Handles.reader(type).map(reader -> new ByHand(type, Handles.writer(type), reader));
    }

    @Override
    public void write(Object value, Sink sink) {
        try {
            writer.invokeExact(value, sink);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new Invariant("a record could not be written", e);
        }
    }

    @Override
    public Object read(Source source, int version) {
        try {
            return reader.invokeExact(source);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new Invariant("a record could not be read", e);
        }
    }

    @Override
    public Object nothing() {
        throw new Invariant(type.getSimpleName() + " cannot be missing from older messages");
    }

    @Override
    public void skip(RowPlace row) {
        row.skipText();
    }

    @Override
    public void put(Object value, RowWriter row) {
        Sink sink = new Sink(64);
        write(value, sink);
        row.text(sink.toBytes());
    }

    @Override
    public Object take(RowReader row) {
        return read(new Source(row.text()), 1);
    }
}
