package io.windlass.server.process;

import io.windlass.edge.http.pages.Resources;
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
        Properties properties = Resources.properties("/windlass-build.properties");
        String commit = properties.getProperty("commit");
        return new BuildInfo(
                properties.getProperty("version"), commit.matches("[0-9a-f]+(-dirty)?") ? commit : "unknown");
    }

    @Override
    public String toString() {
        return "windlass " + version + " (commit " + commit + ")";
    }
}
