package io.windlass.kernel.record;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.record.words.RowWriter;

/** The codec of one kind of value: encodes it as bytes in messages and as words in rows. */
interface Kind {
    /** Writes a value into a message. */
    void write(Object value, Sink sink);

    /** Reads a value from a message written in {@code version}. */
    Object read(Source source, int version);

    /** The value of a component that an older message lacks. */
    Object nothing();

    /** The highest {@link Since} inside a value, or 1. */
    default int newest() {
        return 1;
    }

    /** Skips a value in a row; all values of a kind have the same width. */
    void skip(RowPlace row);

    /** Writes a value into a row. */
    void put(Object value, RowWriter row);

    /** Reads a value that {@link #put} wrote. */
    Object take(RowReader row);
}
