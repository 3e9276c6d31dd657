package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/** Builds HTTP/1.1 requests as text. All bodies are ASCII. */
public final class Http {
    private Http() {}

    /** A request with a JSON body. */
    public static Buffer request(String method, String path, String json) {
        return request(method, path, ascii(json), json.length());
    }

    static Buffer request(String method, String path, byte[] json, int length) {
        return request(method, path, "", json, length);
    }

    /** {@code headers} are whole lines. */
    static Buffer request(String method, String path, String headers, byte[] json, int length) {
        byte[] head = ascii(method + ' ' + path + " HTTP/1.1\r\nHost: bench\r\n" + headers
                + "Content-Type: application/json\r\nContent-Length: " + length + "\r\n\r\n");
        return Buffer.buffer(head.length + length).appendBytes(head).appendBytes(json, 0, length);
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
