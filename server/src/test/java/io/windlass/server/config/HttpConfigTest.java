package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.admin.NewKey;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpConfigTest {
    @Test
    void aNewKeyIsTakenFromAYamlListAndFromAVariable(@TempDir Path directory) throws Exception {
        String line = newLine();
        Path file = directory.resolve("windlass.yaml");
        Files.writeString(file, "http:\n  keys:\n    - " + line + "\n    - " + newLine() + "\n");
        assertEquals(2, http(new SettingsReader().file(file).settings()).keys().size());
        Settings settings = new SettingsReader()
                .environment(Map.of("WINDLASS_HTTP_KEYS", line))
                .settings();
        assertEquals(line, http(settings).keys().get(0).line());
        assertEquals("http.keys=(set, not shown)", settings.changes());
    }

    @Test
    void onlyWithKeysAnyAddressMayBeListenedOn() {
        assertThrows(SettingsException.class, () -> http(set("http.host=0.0.0.0")));
        http(set("http.host=0.0.0.0", "http.keys=" + newLine()));
    }

    @Test
    void anAddressOfIpv6StandsInBracketsWhereItIsPrinted() {
        for (String host : List.of("::1", "[::1]")) {
            HttpConfig config = http(set("http.host=" + host));
            assertEquals("::1", config.settings().address().host());
            assertEquals("http://[::1]:8080", config.address(8080));
        }
        assertEquals("http://127.0.0.1:8080", http(set()).address(8080));
    }

    @Test
    void aWrongKeyIsNamedByItsPlaceAndNotShown() {
        String message = assertThrows(SettingsException.class, () -> http(set("http.keys=" + newLine() + ",hush")))
                .getMessage();
        assertTrue(message.startsWith("number 2 of http.keys"), message);
        assertFalse(message.contains("hush"));
        String twice = newLine();
        assertThrows(SettingsException.class, () -> http(set("http.keys=" + twice + "," + twice)));
    }

    @Test
    void aCertificateNeedsItsKey() {
        assertThrows(SettingsException.class, () -> http(set("http.tls.key=/k.pem")));
    }

    @Test
    void aKeyForNobodyIsNotMade() {
        for (List<String> arguments : List.of(
                List.of("--new-key", "x"),
                List.of("--new-key", "1", "reign"),
                List.of("--new-key", "1", "read", "more"))) {
            assertThrows(SettingsException.class, () -> NewKey.print(arguments, System.out));
        }
    }

    private static Settings set(String... assignments) {
        List<String> arguments = List.of(assignments).stream()
                .flatMap(one -> List.of("--set", one).stream())
                .toList();
        return new SettingsReader().arguments(arguments).settings();
    }

    private static String newLine() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        NewKey.print(List.of("--new-key", "7", "read+operate"), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        String text = bytes.toString(StandardCharsets.UTF_8);
        return text.substring(text.lastIndexOf(' ')).strip();
    }

    private static HttpConfig http(Settings settings) {
        return HttpConfig.of(settings, MemoryBudget.of(settings, Systems.ALL, 4L << 30));
    }
}
