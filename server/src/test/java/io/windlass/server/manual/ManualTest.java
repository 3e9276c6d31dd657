package io.windlass.server.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ManualTest {
    private static final Pattern LINK = Pattern.compile("(?<!\\w)\\[[^]]+\\]\\(([^)]+)\\)");
    private static final Pattern LINK_DEFINITION = Pattern.compile("(?m)^\\[[^]]+\\]: (\\S+)$");
    private static final Pattern UNDEFINED_LINK = Pattern.compile("\\[<code>(\\w+)</code>\\]");
    private static final Pattern HTML_LINK = Pattern.compile("href=\"/docs/([a-z-]*)(#[^\"]+)?\"");
    private static final Pattern COMMAND = Pattern.compile("(?s)\"command\"><code>(.*?)</code>");
    private static final Pattern SLEEP = Pattern.compile("\\bsleep\\b");
    private static final Pattern HIDDEN_COMMAND = Pattern.compile("```\\w*\n\\$ ");

    @Test
    void everyPageIsServed() throws IOException {
        for (Path page : ManualPages.all()) {
            if (!page.endsWith("README.md")) {
                String name = page.getFileName().toString().replace(".md", "");
                Optional<String> html = page(name);
                assertTrue(html.isPresent(), () -> "index.md has no link to " + page);
                assertTrue(html.get().contains("<h1"), () -> page + " has no title");
            }
        }
        assertEquals(Optional.empty(), page("none"));
    }

    @Test
    void everyLinkBetweenFilesLeadsSomewhere() throws IOException {
        List<Path> pages = new ArrayList<>(ManualPages.all());
        pages.add(Project.root().resolve("CONTRIBUTING.md"));
        pages.add(ModulePages.DESIGN);
        pages.addAll(ModulePages.all());
        for (Path page : pages) {
            String text = Files.readString(page);
            assertEquals(List.of(), all(UNDEFINED_LINK, Markdown.html(text)), page + " does not define these links");
            for (Pattern form : List.of(LINK, LINK_DEFINITION)) {
                for (String link : all(form, text)) {
                    if (!link.contains("://")) {
                        assertTrue(leadsSomewhere(page, link), () -> page + " links to " + link);
                    }
                }
            }
        }
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        if (link.startsWith("/") || !Files.exists(file)) {
            return false;
        }
        return parts.length == 1 || Markdown.html(Files.readString(file)).contains("id=\"" + parts[1] + "\"");
    }

    @Test
    void everyLinkToAHeadingFindsIt() throws IOException {
        for (Path page : ManualPages.all()) {
            String name = page.getFileName().toString().replace(".md", "");
            HTML_LINK
                    .matcher(page(name).orElse(""))
                    .results()
                    .filter(link -> link.group(2) != null)
                    .forEach(link -> assertHeading(name, link));
        }
    }

    private void assertHeading(String name, MatchResult link) {
        String target = page(link.group(1)).orElseThrow();
        String id = "id=\"" + link.group(2).substring(1) + "\"";
        assertTrue(target.contains(id), () -> name + " links to " + link.group());
    }

    @Test
    void theMenuOpensTheGroupOfThePage() {
        String html = page("holds").orElseThrow();
        assertEquals(List.of("Wallet"), all(Pattern.compile("<details open><summary>(\\w+)"), html));
        assertTrue(html.contains("<a href=\"/docs/holds\" aria-current=\"page\">"), html);
        assertTrue(html.contains("<a href=\"/docs/transfers\" rel=\"prev\">"), html);
    }

    /** The button of a command copies the text of its element. */
    @Test
    void everyCommandIsShownAsItIsRun() throws IOException {
        for (Path page : ManualPages.all()) {
            String text = Files.readString(page);
            assertEquals(
                    Session.of(text).stream().map(Session.Step::command).toList(),
                    all(COMMAND, Markdown.html(text)).stream()
                            .map(Section::unescaped)
                            .toList(),
                    page.toString());
        }
    }

    @Test
    void theSearchIndexHasEachSectionAsPlainText() {
        JsonArray sections = new JsonObject(page("search.json").orElseThrow()).getJsonArray("sections");
        JsonObject position = sections.stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("address").equals("/docs/concepts#position"))
                .findFirst()
                .orElseThrow();
        assertEquals("Concepts", position.getString("page"));
        assertEquals("Position", position.getString("heading"));
        String text = position.getString("text");
        assertTrue(text.startsWith("A position names one event: 1:18 is"), text);
        assertTrue(text.contains("{\"currency\":\"USD\"}") && !text.contains("Tenant"), text);
    }

    @Test
    void noOtherResourceIsServed() {
        for (String name : List.of("page.html", "index.md", "none.png", "../console/manual.css")) {
            assertEquals(Optional.empty(), Manual.file(name), name);
        }
    }

    /** A fixed pause is too long on a fast machine and too short on a slow one. */
    @Test
    void aPageWaitsWithAwaitAndNeverSleeps() throws IOException {
        for (Path page : ManualPages.all()) {
            for (Session.Step step : Session.of(Files.readString(page))) {
                assertFalse(SLEEP.matcher(step.command()).find(), () -> page + ": " + step);
            }
        }
    }

    /** Only commands in blocks of the language console are run by {@code ManualIT}. */
    @Test
    void everyCommandIsInABlockThatIsRun() throws IOException {
        for (Path page : ManualPages.all()) {
            String others = Files.readString(page).replace("```console\n", "");
            assertFalse(HIDDEN_COMMAND.matcher(others).find(), page.toString());
        }
    }

    private static Optional<String> page(String name) {
        return Manual.file(name).map(file -> file.bytes().toString());
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
