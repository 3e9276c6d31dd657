package io.windlass.server.console;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.http.pages.Asset;
import io.windlass.edge.http.pages.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of the console, each read from the class path when first asked for. Any thread. */
public final class Console {
    private static final String PAGE = "index.html";

    /** The first segments of the addresses that the page routes; {@code hotel} is an old one. */
    private static final Pattern SECTION =
            Pattern.compile("wallet|payments|hotels?|leaderboards|friends|places|queue|metrics|alerts"
                    + "|people|webhooks|keys|cluster|search");

    private static final Pattern FILE = Pattern.compile("(?:[a-z-]+/){0,2}[a-z-]+(?:\\.json)?\\.(\\w+)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml",
            "png", "image/png",
            "gz", "application/gzip");

    private static final Map<String, WebJarFile> LIBRARIES = Map.of(
            "lib/lit-html.js", new WebJarFile("org.webjars.npm", "lit-html", "lit-html.js"),
            "lib/chart.js", new WebJarFile("org.webjars", "chartjs", "dist/chart.umd.js"),
            "lib/leaflet.js", new WebJarFile("org.webjars.npm", "leaflet", "dist/leaflet-src.esm.js"),
            "lib/leaflet.css", new WebJarFile("org.webjars.npm", "leaflet", "dist/leaflet.css"));

    private static final Map<String, Asset> ASSETS = new ConcurrentHashMap<>();

    private record WebJarFile(String group, String artifact, String file) {
        /** The directory in a WebJar is named by its version. */
        String resource() {
            String version = Resources.version(group, artifact);
            return String.join("/", "/META-INF/resources/webjars", artifact, version, file);
        }
    }

    private Console() {}

    /** The file with this path below {@code /console/}, or the page if it routes the path. */
    public static Optional<Asset> asset(List<String> path) {
        String name = path.isEmpty() || SECTION.matcher(path.get(0)).matches() ? PAGE : String.join("/", path);
        return Optional.ofNullable(ASSETS.computeIfAbsent(name, key -> load(key).orElse(null)));
    }

    private static Optional<Asset> load(String name) {
        Matcher file = FILE.matcher(name);
        if (!file.matches() || !TYPES.containsKey(file.group(1))) {
            return Optional.empty();
        }

        String own = name.equals("sample.json") ? "/sample/sample.json" : "/console/" + name;
        return Resources.find(LIBRARIES.containsKey(name) ? LIBRARIES.get(name).resource() : own)
                .map(bytes -> new Asset(TYPES.get(file.group(1)), Buffer.buffer(bytes)));
    }
}
