package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.ports.Disk;
import io.windlass.server.it.harness.Project;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in {@code conf} for three hosts can be used as they are. */
class ClusterSettingsTest {
    private static final Path CONF = Project.root().resolve("conf");
    private static final String INSTALLED = "/etc/windlass/";
    private static final List<String> HOSTS = List.of("ledger-1", "ledger-2", "ledger-3");

    @Test
    void theUnitStartsTheNodeOfEachHost(@TempDir Path data) throws Exception {
        List<String> command = List.of(entry("ExecStart").split("\\s+"));
        List<String> arguments = command.stream()
                .skip(1)
                .map(word -> word.replace(INSTALLED, CONF + "/"))
                .toList();
        Disk disk = FileDisk.open(data);

        for (String host : HOSTS) {
            Settings settings = SettingsReader.read(arguments, variablesOn(host));
            NodeConfig config = NodeConfig.of(settings, new GroupCounts(disk));
            assertEquals(host, config.peers().node());
            assertEquals(HOSTS, config.peers().names());
            assertEquals("/var/lib/" + entry("StateDirectory"), settings.text(Setting.DATA_DIR));
        }
    }

    @Test
    void theUnitStartsTheScriptOfThePackage() throws Exception {
        String script = entry("ExecStart").split("\\s+", 2)[0];
        Path packaged = Project.root().resolve("server/src/main/package");
        assertTrue(Files.isExecutable(Path.of(script.replace("/opt/windlass", packaged + ""))));
    }

    @Test
    void theUnitKeepsTheNameThatAJoinHasWritten(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), "node.id: 2\npeers.nodes: 1=a:7100,2=b:7100");

        Settings settings = SettingsReader.read(List.of("--settings", file.toString()), variablesOn("b"));

        assertEquals("2", settings.text(Setting.NODE_ID));
    }

    private static Map<String, String> variablesOn(String host) throws IOException {
        String[] variable = entry("Environment").split("=", 2);
        return Map.of(variable[0], variable[1].replace("%l", host));
    }

    /** The value of a key of the unit, in one line. */
    private static String entry(String key) throws IOException {
        String unit = Files.readString(CONF.resolve("windlass.service")).replace("\\\n", " ");
        return unit.lines()
                .filter(line -> line.startsWith(key + "="))
                .findFirst()
                .orElseThrow()
                .substring(key.length() + 1);
    }
}
