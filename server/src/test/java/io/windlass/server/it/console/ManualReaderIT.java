package io.windlass.server.it.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader of the manual in a browser. */
@Tag("full")
class ManualReaderIT {
    @TempDir
    private Path directory;

    @Test
    void aReaderSearchesCopiesAndFindsAnEndpoint() throws Exception {
        try (RunningServer server = Launch.on(directory.resolve("data")).startReady();
                ConsoleUser user = new ConsoleUser(
                        directory.resolve("browser"), server.client().base())) {
            for (int width : List.of(ConsoleUser.DESKTOP, ConsoleUser.PHONE)) {
                searches(user.opens("/docs/", width));
                copies(user.opens("/docs/quick-start", width));
                user.goesTo("Reference").clicks("HTTP API").browser().arrive("window.SwaggerUIBundle");
                findsAnEndpoint(user);
            }
        }
    }

    private static void searches(ConsoleUser user) {
        user.browser().await("document.readyState === 'complete'");
        press(user.browser(), "/");
        user.fills("Search the manual", "<b>(nowhere").sees("No section has all of these words.");
        user.fills("Search the manual", "Tenant").sees("Concepts › Tenant");
        user.findsNoFault("manual-search");
        press(user.browser(), "Enter");
        user.browser().arrive("location.href.endsWith('/docs/concepts#tenant')");
    }

    /** A headless page may not read the clipboard, so the test listens to what is written. */
    private static void copies(ConsoleUser user) {
        Browser browser = user.browser();
        browser.evaluate("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.arrive("document.querySelector('.session button')");
        browser.evaluate("document.querySelector('.session button').click()");
        assertEquals("scripts/run", browser.evaluate("window.copied"));
        String blocks = "[...document.querySelectorAll('pre')]";
        String cutOff = blocks + ".filter((one) => one.scrollWidth > one.clientWidth)";
        assertEquals("", browser.evaluate(cutOff + ".map((one) => one.innerText).join()"));
        user.findsNoFault("manual-page");
    }

    private static void findsAnEndpoint(ConsoleUser user) {
        user.sees("Webhooks").seesNo("Cancels and refunds a reservation");
        // React notices only a value that was typed.
        user.browser().evaluate("document.querySelector('.operation-filter-input').focus()");
        user.browser().evaluate("document.execCommand('insertText', false, 'post cancel')");
        user.sees("Cancels and refunds a reservation").seesNo("Webhooks");
        user.findsNoFault("manual-api");
    }

    private static void press(Browser browser, String key) {
        browser.evaluate("document.activeElement.dispatchEvent("
                + ("new KeyboardEvent('keydown', {key: '" + key + "', bubbles: true}))"));
    }
}
