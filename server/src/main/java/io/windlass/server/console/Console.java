package io.windlass.server.console;

import io.vertx.core.buffer.Buffer;
import io.windlass.base.check.Invariant;
import io.windlass.edge.http.pages.Asset;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;

/** The files of the console. */
public final class Console {
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final String OWN = "/console/";
    private static final String CHART_POM = "/META-INF/maven/org.webjars/chartjs/pom.properties";
    private static final String CHART_HOME = "/META-INF/resources/webjars/chartjs/";

    private Console() {}

    /** All of them, read from the class path. */
    public static List<Asset> assets() {
        return List.of(
                asset("/", "text/html; charset=utf-8", OWN + "index.html"),
                page("hotel", "Harbour Hotel"),
                asset("/console/hotel.js", SCRIPT, OWN + "hotel.js"),
                page("payments", "Payments"),
                asset("/console/payments.js", SCRIPT, OWN + "payments.js"),
                asset("/console/forms.js", SCRIPT, OWN + "forms.js"),
                asset("/console/console.css", "text/css; charset=utf-8", OWN + "console.css"),
                asset("/console/manual.css", "text/css; charset=utf-8", OWN + "manual.css"),
                asset("/console/manual.js", SCRIPT, OWN + "manual.js"),
                asset("/console/manual-api.js", SCRIPT, OWN + "manual-api.js"),
                asset("/console/calls.js", SCRIPT, OWN + "calls.js"),
                asset("/console/console.js", SCRIPT, OWN + "console.js"),
                asset("/console/alerts", "text/html; charset=utf-8", OWN + "alerts.html"),
                asset("/console/alerts.js", SCRIPT, OWN + "alerts.js"),
                asset("/console/metrics.js", SCRIPT, OWN + "metrics.js"),
                asset("/console/pay.js", SCRIPT, OWN + "pay.js"),
                asset("/console/account.js", SCRIPT, OWN + "account.js"),
                asset("/console/tail.js", SCRIPT, OWN + "tail.js"),
                asset("/console/transit.js", SCRIPT, OWN + "transit.js"),
                asset("/console/leaderboard.js", SCRIPT, OWN + "leaderboard.js"),
                asset("/console/land.js", SCRIPT, OWN + "land.js"),
                asset("/console/land.json.gz", "application/gzip", OWN + "land.json.gz"),
                asset("/console/places.js", SCRIPT, OWN + "places.js"),
                asset("/console/queue.js", SCRIPT, OWN + "queue.js"),
                asset("/console/friends.js", SCRIPT, OWN + "friends.js"),
                asset("/console/sparkline.js", SCRIPT, OWN + "sparkline.js"),
                asset(
                        "/console/chart.js",
                        SCRIPT,
                        CHART_HOME + chartVersion() + "/dist/chart.umd.js"));
    }

    /** A page whose content {@code name.html} is wrapped in the common layout. */
    private static Asset page(String name, String title) {
        String content = Buffer.buffer(read(OWN + name + ".html")).toString();
        String html =
                Buffer.buffer(read(OWN + "frame.html"))
                        .toString()
                        .replace("{{title}}", title)
                        .replace("{{name}}", name)
                        .replace("{{content}}", content);
        return new Asset(OWN + name, "text/html; charset=utf-8", Buffer.buffer(html));
    }

    private static Asset asset(String path, String type, String resource) {
        return new Asset(path, type, Buffer.buffer(read(resource)));
    }

    /** The directory in the WebJar is named by its version. */
    private static String chartVersion() {
        Properties properties = new Properties();
        try (InputStream stream = open(CHART_POM)) {
            properties.load(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }

    private static byte[] read(String resource) {
        try (InputStream stream = open(resource)) {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream open(String resource) {
        InputStream stream = Console.class.getResourceAsStream(resource);
        Invariant.hold(stream != null, "the build has left out " + resource);
        return stream;
    }
}
