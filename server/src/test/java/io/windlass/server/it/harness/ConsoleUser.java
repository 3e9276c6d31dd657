package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** A person at the console, who knows controls only by their words. Every step waits. */
public final class ConsoleUser implements AutoCloseable {
    public static final int DESKTOP = 1280;
    public static final int PHONE = 390;

    private final Browser browser;
    private final URI node;
    private int width;

    /** Starts a browser with a new profile in {@code profile}. */
    public ConsoleUser(Path profile, URI node) throws IOException {
        Path server = Project.root().resolve("server");
        Path axe = server.resolve("node_modules/axe-core/axe.min.js");
        if (!Files.exists(axe)) {
            throw new AssertionError("this test wants axe: run npm ci in " + server);
        }
        this.node = node;
        this.browser = new Browser(profile);
        browser.preload(Files.readString(axe));
        browser.preload("{" + Files.readString(server.resolve("src/test/resources/browser/user.js")) + "}");
    }

    public Browser browser() {
        return browser;
    }

    /** Opens an address in a window of this width; the phone has the dark scheme. */
    public ConsoleUser opens(String path, int pixels) {
        resize(pixels);
        browser.visit(node.resolve(path), "document.querySelector('h1')");
        return this;
    }

    private void resize(int pixels) {
        width = pixels;
        browser.resize(pixels);
        browser.prefer("prefers-color-scheme", pixels == PHONE ? "dark" : "light");
    }

    /** Goes to a section by the sidebar. */
    public ConsoleUser goesTo(String section) {
        if (width == PHONE) {
            clicks("Menu");
        }
        return step("click", section, "", ".sidebar");
    }

    /** Clicks the last link or button with exactly these words; in a dialog, one of the dialog. */
    public ConsoleUser clicks(String words) {
        return clicks(words, "");
    }

    /** The same in the table row or card that has the text {@code near}. */
    public ConsoleUser clicks(String words, String near) {
        return step("click", words, near, "*");
    }

    public ConsoleUser fills(String label, String value) {
        return step("fill", label, value);
    }

    /** Types into the search of the shell and submits it. */
    public ConsoleUser searches(String text) {
        fills("Search", text).browser.evaluate("document.activeElement.form.requestSubmit()");
        return this;
    }

    public ConsoleUser sees(String text) {
        return step("sees", text, true);
    }

    public ConsoleUser seesNo(String text) {
        return step("sees", text, false);
    }

    public ConsoleUser cannotClick(String words) {
        return step("isDisabled", words);
    }

    /** Loads the sample of one system from its card, on the empty overview. */
    public ConsoleUser loadsSampleOf(String system) {
        return opens("/", DESKTOP)
                .clicks("Load sample", system)
                .step("click", "Load sample", "", "dialog")
                .sees("The sample is loaded.");
    }

    /**
     * Asserts that the page has no violation of axe, fits its window, has thrown no error, and has
     * loaded nothing from outside. With {@code -Dwindlass.pictures=DIR} it saves a picture.
     */
    public ConsoleUser findsNoFault(String picture) {
        Object faults = browser.evaluate("user.faults()");
        String folder = System.getProperty("windlass.pictures");
        if (folder != null) {
            try {
                browser.picture(Path.of(folder, picture + "-" + width + ".png"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        assertEquals("", faults, picture + " at " + width + " px");
        return this;
    }

    /** The same on a phone and then on a desktop, where the user goes on. */
    public ConsoleUser findsNoFaultAtBothWidths(String picture) {
        for (int pixels : new int[] {PHONE, DESKTOP}) {
            resize(pixels);
            // Charts take their new size in the next frame.
            browser.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
            findsNoFault(picture);
        }
        return this;
    }

    private ConsoleUser step(String name, Object... arguments) {
        browser.evaluate("user." + name + "(..." + JsonArray.of(arguments).encode() + ")");
        return this;
    }

    @Override
    public void close() {
        browser.close();
    }
}
