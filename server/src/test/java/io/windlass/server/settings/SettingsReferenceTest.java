package io.windlass.server.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code conf/windlass.yaml} describes every setting, and the manual's reference follows it. */
class SettingsReferenceTest {
    private static final Path FILE = Project.root().resolve("conf/windlass.yaml");
    private static final Pattern KEY = Pattern.compile("( *)([a-z0-9]+):[^#]*(?:# (.*))?");
    private static final Pattern CONTINUATION = Pattern.compile(" {8,}# (.*)");

    @Test
    void everySettingIsInTheFileWithItsDefaultAndAComment() throws IOException {
        Map<String, String> comments = comments();
        for (Setting setting : Setting.values()) {
            assertTrue(
                    comments.getOrDefault(setting.key(), "").contains(" "),
                    () -> "add "
                            + setting.key()
                            + " to conf/windlass.yaml, a level for each word,"
                            + " with its default \""
                            + setting.defaultValue()
                            + "\" and a comment behind it");
        }
        assertEquals(
                "none",
                new SettingsReader().file(FILE).settings().changes(),
                "conf/windlass.yaml has other defaults than Setting");
    }

    @Test
    void aSettingThatIsNamedLikeASecretIsNotPrinted() {
        for (Setting setting : Setting.values()) {
            assertTrue(
                    !setting.name().matches(".*(KEYS?|SECRET|TOKEN|PASSWORD)")
                            || setting.isHidden()
                            || setting.isPath(),
                    () -> "declare " + setting + " with Kind.SECRET, or Kind.PATH for a file");
        }
    }

    @Test
    void noKeyHidesAnotherOrTheFileOfOne() {
        for (Setting setting : Setting.values()) {
            assertTrue(!setting.key().endsWith(".file"), setting + ": KEY.file is reserved");
            for (Setting other : Setting.values()) {
                assertTrue(
                        !other.key().startsWith(setting.key() + "."),
                        () -> "YAML cannot hold both " + setting.key() + " and " + other.key());
            }
        }
    }

    @Test
    void theReferenceIsGeneratedFromTheFile() throws IOException {
        ManualPages.assertGenerated("settings", "## Reference\n", reference());
    }

    private static String reference() throws IOException {
        StringBuilder table = new StringBuilder();
        table.append("\nThis table is generated from `conf/windlass.yaml`.\n\n");
        table.append("| setting | default | meaning |\n|---|---|---|\n");
        comments()
                .forEach(
                        (key, comment) -> Setting.ofKey(key).ifPresent(setting -> table.append(row(setting, comment))));
        return table.toString();
    }

    private static String row(Setting setting, String comment) {
        String value = setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`";
        String meaning = comment.replaceAll("[|*<]", "\\\\$0");
        String mark = setting.isHidden() ? " (a secret)" : "";
        return "| `" + setting.key() + "` | " + value + " | " + meaning + mark + " |\n";
    }

    /** The comment behind each key of the file, with the lines that continue it. */
    private static Map<String, String> comments() throws IOException {
        Map<String, String> comments = new LinkedHashMap<>();
        List<String> path = new ArrayList<>();
        for (String line : Files.readAllLines(FILE)) {
            Matcher key = KEY.matcher(line);
            Matcher more = CONTINUATION.matcher(line);
            if (key.matches()) {
                path.subList(key.group(1).length() / 2, path.size()).clear();
                path.add(key.group(2));
                comments.put(String.join(".", path), key.group(3) == null ? "" : key.group(3));
            } else if (more.matches()) {
                comments.merge(String.join(".", path), more.group(1), (a, b) -> a + " " + b);
            }
        }
        return comments;
    }
}
