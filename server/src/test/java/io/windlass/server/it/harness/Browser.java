package io.windlass.server.it.harness;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A headless Chromium with one page, driven by its DevTools protocol. */
public final class Browser implements AutoCloseable, WebSocket.Listener {
    private static final List<String> FLAGS = List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--remote-debugging-port=0",
            "--window-size=1280,1000");
    private static final String LISTENING = "DevTools listening on ";
    private static final int PATIENCE_SECONDS = 60;

    /**
     * The maximum number of pages that one click may pass through, counting transitional states.
     */
    private static final int PAGES_MAX = 20;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;
    private final WebSocket page;
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonObject>> open = new ConcurrentHashMap<>();
    private final StringBuilder message = new StringBuilder();

    /** Starts Chromium with a new profile in {@code profile}. */
    public Browser(Path profile) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("chromium");
        builder.command().addAll(FLAGS);
        builder.command().add("--user-data-dir=" + profile);
        builder.command().add("about:blank");
        process = start(builder);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        BufferedReader errors =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        String line = errors.readLine();
        while (line != null && !line.startsWith(LISTENING)) {
            line = errors.readLine();
        }
        if (line == null) {
            throw new AssertionError("chromium did not start");
        }
        Thread drain = new Thread(() -> errors.lines().forEach(more -> {}), "chromium");
        drain.setDaemon(true);
        drain.start();
        page = http.newWebSocketBuilder().buildAsync(pageOf(line), this).join();
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new AssertionError("this test wants Debian's package chromium", e);
        }
    }

    /** Opens a page and waits until the JavaScript expression {@code until} is true. */
    public void visit(URI address, String until) {
        // The previous page stays for a moment and may look the same, so mark it.
        evaluate("window.isLeft = true");
        call("Page.navigate", new JsonObject().put("url", address.toString()));
        arrive("!window.isLeft && document.readyState === 'complete' && (" + until + ")");
    }

    /** Waits until a JavaScript expression is true in the page. */
    public void await(String expression) {
        evaluate("new Promise(done => { const ask = () => { let is = false; try { is = ("
                + expression
                + "); } catch (notYet) { is = false; }"
                + " if (is) done(true); else setTimeout(ask, 50); }; ask(); })");
    }

    /** Waits until a click has loaded a page in which {@code until} is true. */
    public void arrive(String until) {
        for (int left = PAGES_MAX; left > 0; left--) {
            try {
                await(until);
                return;
            } catch (AssertionError leaving) {
                // Leaving a page aborts the evaluations that are pending in it.
                if (left == 1) {
                    throw leaving;
                }
            }
        }
    }

    /** The value of a JavaScript expression, awaited if it is a promise. */
    public Object evaluate(String expression) {
        JsonObject result = call(
                "Runtime.evaluate",
                new JsonObject()
                        .put("expression", expression)
                        .put("awaitPromise", true)
                        .put("returnByValue", true));
        if (result.containsKey("exceptionDetails")) {
            throw new AssertionError(result.encodePrettily());
        }
        return result.getJsonObject("result").getValue("value");
    }

    /** Emulates a media feature, such as {@code prefers-color-scheme}. */
    public void prefer(String feature, String value) {
        JsonObject preference = new JsonObject().put("name", feature).put("value", value);
        call("Emulation.setEmulatedMedia", new JsonObject().put("features", new JsonArray().add(preference)));
    }

    /** Moves the browser to a time zone, such as {@code Europe/Vienna}. */
    public void timeZone(String name) {
        call("Emulation.setTimezoneOverride", new JsonObject().put("timezoneId", name));
    }

    /** Runs a script in every page that is opened from now on, before the page's own. */
    public void preload(String script) {
        call("Page.enable", new JsonObject());
        call("Page.addScriptToEvaluateOnNewDocument", new JsonObject().put("source", script));
    }

    /** Sets the width of the window, in pixels. */
    public void resize(int width) {
        call(
                "Emulation.setDeviceMetricsOverride",
                JsonObject.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Saves a screenshot of the whole page. */
    public void picture(Path file) throws IOException {
        JsonObject shot = call("Page.captureScreenshot", JsonObject.of("captureBeyondViewport", true));
        Files.write(file, Base64.getDecoder().decode(shot.getString("data")));
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
        message.append(data);
        if (last) {
            JsonObject answer = new JsonObject(message.toString());
            message.setLength(0);
            CompletableFuture<JsonObject> waiting = open.remove(answer.getInteger("id", 0));
            if (waiting != null) {
                waiting.complete(answer);
            }
        }
        socket.request(1);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {
        page.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.toHandle().onExit().join();
    }

    private JsonObject call(String method, JsonObject parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        open.put(id, answer);
        JsonObject call = new JsonObject().put("id", id).put("method", method);
        page.sendText(call.put("params", parameters).encode(), true).join();
        JsonObject told = answer.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        if (told.containsKey("error")) {
            throw new AssertionError(method + ": " + told.getJsonObject("error").encode());
        }
        return told.getJsonObject("result");
    }

    /** The address of the one page, which the browser lists at the same port. */
    private URI pageOf(String line) {
        URI browser = URI.create(line.substring(LISTENING.length()).strip());
        URI list = URI.create("http://127.0.0.1:" + browser.getPort() + "/json/list");
        String pages = http.sendAsync(HttpRequest.newBuilder(list).build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
        return new JsonArray(pages)
                .stream()
                        .map(JsonObject.class::cast)
                        .filter(target -> target.getString("type").equals("page"))
                        .map(target -> URI.create(target.getString("webSocketDebuggerUrl")))
                        .findFirst()
                        .orElseThrow();
    }
}
