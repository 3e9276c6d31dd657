package io.windlass.server.settings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** A file that holds one value, as Docker, Kubernetes and systemd hand out secrets. */
public final class ValueFile {
    private static final int BYTES_MAX = 1 << 20;

    private ValueFile() {}

    /**
     * Reads the value; several lines make a list. An empty file is refused, because it would turn
     * off what the secret guards.
     *
     * @param name the setting or option that names the file, for messages
     */
    public static String read(String name, Path file) {
        String place = name + " " + file;
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(BYTES_MAX + 1);
        } catch (NoSuchFileException e) {
            throw new SettingsException("cannot read " + place + ": there is no such file");
        } catch (AccessDeniedException e) {
            throw new SettingsException("cannot read " + place + ": permission denied");
        } catch (IOException e) {
            throw new SettingsException("cannot read " + place + ": " + e.getMessage());
        }
        String text = new String(bytes, StandardCharsets.UTF_8).replace("\uFEFF", "");
        if (bytes.length > BYTES_MAX || text.contains("\0") || text.contains("\uFFFD")) {
            throw new SettingsException(place + " has to be UTF-8 text of at most 1 MiB");
        }
        if (text.isBlank()) {
            throw new SettingsException(place + " is empty");
        }
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining(","));
    }
}
