package io.windlass.edge.request;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;

/** A writer that passes all members on by default. */
interface ForwardingWriter extends DocumentWriter {
    DocumentWriter out();

    @Override
    default void text(String name, String value) {
        out().text(name, value);
    }

    @Override
    default void textForReaders(String name, String value) {
        out().textForReaders(name, value);
    }

    @Override
    default void number(String name, long value) {
        out().number(name, value);
    }

    @Override
    default void decimal(String name, long units, int places) {
        out().decimal(name, units, places);
    }

    @Override
    default void decimals(String name, List<Long> units, int places) {
        out().decimals(name, units, places);
    }

    @Override
    default void flag(String name, boolean value) {
        out().flag(name, value);
    }

    @Override
    default void absent(String name) {
        out().absent(name);
    }

    @Override
    default void object(String name, Document value) {
        out().object(name, value);
    }

    @Override
    default void list(String name, List<? extends Document> values) {
        out().list(name, values);
    }

    @Override
    default void texts(String name, List<String> values) {
        out().texts(name, values);
    }
}
