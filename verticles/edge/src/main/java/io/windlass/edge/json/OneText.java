package io.windlass.edge.json;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import java.util.Optional;

/** Extracts one string member from a document. */
public final class OneText implements PartialWriter {
    private final String wanted;
    private Optional<String> found = Optional.empty();

    private OneText(String wanted) {
        this.wanted = wanted;
    }

    /** Returns the string member {@code name}, if present. */
    public static Optional<String> of(Document document, String name) {
        OneText reader = new OneText(name);
        document.write(reader);
        return reader.found;
    }

    @Override
    public void text(String name, String value) {
        if (name.equals(wanted)) {
            found = Optional.of(value);
        }
    }
}
