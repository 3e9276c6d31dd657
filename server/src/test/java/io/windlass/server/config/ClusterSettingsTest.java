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
            Map<String, String> variables = Map.of(Setting.NODE_ID.variable(), host);
            Settings settings = SettingsReader.read(arguments, variables);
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
