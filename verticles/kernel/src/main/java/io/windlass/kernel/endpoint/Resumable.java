package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;

/** A message of a stream whose client can go on after it, by the parameter {@code from}. */
public record Resumable(Document message, String position) implements Document {
    public static final String FROM = "from";

    @Override
    public void write(DocumentWriter out) {
        message.write(out);
    }
}
