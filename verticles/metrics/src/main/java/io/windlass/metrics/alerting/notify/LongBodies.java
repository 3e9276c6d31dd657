package io.windlass.metrics.alerting.notify;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * Keeps a body that is longer than an entry of the log: deflated, in base64, in the messages {@code
 * ID.0}, {@code ID.1} and so on, which precede the message {@code ID} and are never sent.
 */
public final class LongBodies {
    /** The longest body. A template that overruns its own limit still ends within this one. */
    static final int CHARS_MAX = 6 << 20;

    private static final int PART_CHARS = 19_000;

    private LongBodies() {}

    /** The parts of a message, and last the message without its body. */
    static List<Notification> split(Notification message) {
        byte[] plain = message.body().getBytes(StandardCharsets.UTF_8);
        String packed;
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(plain))) {
            packed = Base64.getEncoder().encodeToString(in.readAllBytes());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        List<Notification> all = new ArrayList<>();
        for (int from = 0; from < packed.length(); from += PART_CHARS) {
            String id = message.id() + "." + all.size();
            String part = packed.substring(from, Math.min(packed.length(), from + PART_CHARS));
            all.add(new Notification(id, Notification.Way.PART, "", "", "", "", "", part, 0, 0, 0));
        }
        all.add(message.with(
                "", new Notification.Parts(all.size(), message.body().length())));
        return all;
    }

    /** Whether {@code message} is a part whose message is not among {@code all}. */
    public static boolean isOrphan(Notification message, Map<String, Notification> all) {
        return message.way() == Notification.Way.PART
                && !all.containsKey(message.id().replaceFirst("\\.\\d+$", ""));
    }

    /**
     * {@code message} with its whole body.
     *
     * @throws IllegalArgumentException if its parts are missing or damaged
     */
    public static Notification joined(Notification message, Map<String, Notification> all) {
        if (message.parts() == null) {
            return message;
        }
        StringBuilder packed = new StringBuilder();
        for (int i = 0;
                all.containsKey(message.id() + "." + i) && i < message.parts().count();
                i++) {
            packed.append(all.get(message.id() + "." + i).body());
        }
        byte[] bytes = Base64.getDecoder().decode(packed.toString());
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            // A character has at most three bytes of UTF-8.
            byte[] plain = in.readNBytes(3 * message.chars());
            return message.with(new String(plain, StandardCharsets.UTF_8), null);
        } catch (IOException damaged) {
            throw new IllegalArgumentException("a part of the message is missing", damaged);
        }
    }
}
