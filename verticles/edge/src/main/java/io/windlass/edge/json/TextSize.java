package io.windlass.edge.json;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;

/** Estimates the characters of a document's JSON, without copying or escaping its texts. */
public final class TextSize implements DocumentWriter {
    /** A number, or the quotes and separators of another value. */
    private static final int VALUE_CHARS = 8;

    private long chars;

    private TextSize() {}

    /** The estimate for {@code document}. */
    public static long of(Document document) {
        TextSize size = new TextSize();
        document.write(size);
        return size.chars;
    }

    @Override
    public void text(String name, String value) {
        absent(name);
        chars += value.length();
    }

    @Override
    public void number(String name, long value) {
        absent(name);
    }

    @Override
    public void decimal(String name, long units, int places) {
        absent(name);
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        chars += name.length() + (long) units.size() * VALUE_CHARS;
    }

    @Override
    public void flag(String name, boolean value) {
        absent(name);
    }

    @Override
    public void absent(String name) {
        chars += name.length() + VALUE_CHARS;
    }

    @Override
    public void object(String name, Document value) {
        absent(name);
        value.write(this);
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        absent(name);
        values.forEach(value -> value.write(this));
    }

    @Override
    public void texts(String name, List<String> values) {
        absent(name);
        values.forEach(value -> text("", value));
    }
}
