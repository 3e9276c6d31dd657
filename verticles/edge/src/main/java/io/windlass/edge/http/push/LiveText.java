package io.windlass.edge.http.push;

import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.signal.SharedMessage;
import java.nio.charset.StandardCharsets;

/** Renders live messages as JSON. */
final class LiveText {
    private LiveText() {}

    static byte[] of(Document message) {
        return JsonWriter.write(message).getBytes();
    }

    /** The part of a message that all its clients share: all but the value of the last member. */
    static byte[] head(SharedMessage message, String name) {
        return message.text(document -> {
            String json = new String(of(document), StandardCharsets.UTF_8);
            String head = json.substring(0, json.length() - 1) + ",\"" + name + "\":";
            return head.getBytes(StandardCharsets.UTF_8);
        });
    }

    /**
     * Renders non-negative {@code tenths} with one decimal place, followed by the closing brace.
     */
    static byte[] tail(long tenths) {
        int digits = 1;
        for (long rest = tenths / 10; rest >= 10; rest /= 10) {
            digits++;
        }
        byte[] text = new byte[digits + 3];
        text[digits + 2] = '}';
        text[digits + 1] = (byte) ('0' + tenths % 10);
        text[digits] = '.';
        long rest = tenths / 10;
        for (int at = digits - 1; at >= 0; at--) {
            text[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return text;
    }
}
