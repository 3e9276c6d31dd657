package io.windlass.edge.http.push;

import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Document;

/**
 * Renders messages as JSON, caching the last so that a broadcast is rendered once. Used on one
 * event loop.
 */
final class Rendering {
    private Document newest;
    private byte[] text;

    @SuppressWarnings("ReferenceEquality")
    byte[] of(Document message) {
        if (message != newest) {
            text = JsonWriter.write(message).getBytes();
            newest = message;
        }
        return text;
    }
}
