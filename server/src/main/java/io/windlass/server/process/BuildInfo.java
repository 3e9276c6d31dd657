package io.windlass.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The identity of this build.
 *
 * @param version such as {@code 0.3.0}
 * @param commit the abbreviated git commit, with {@code -dirty} if the sources differed from it;
 *     {@code unknown} if the build was not told
 */
public record BuildInfo(String version, String commit) {
    public static final BuildInfo OWN = read();

    private static BuildInfo read() {
        Properties properties = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream("/windlass-build.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String commit = properties.getProperty("commit");
        return new BuildInfo(
                properties.getProperty("version"), commit.matches("[0-9a-f]+(-dirty)?") ? commit : "unknown");
    }

    @Override
    public String toString() {
        return "windlass " + version + " (commit " + commit + ")";
    }
}
