package io.windlass.server.cli;

import io.windlass.edge.store.ObjectStores;
import io.windlass.server.config.StorePlaces;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of a verb that works on the files of a node of this machine. */
public final class DataOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "the data directory; by default data.dir of the settings")
    private Optional<Path> data = Optional.empty();

    @Option(
            names = "--settings",
            paramLabel = "FILE",
            description = "the node's settings, in place of conf/windlass.yaml")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "overrides a setting")
    private Map<String, String> assignments = new LinkedHashMap<>();

    /** The settings that a node would have with these options and variables. */
    public Settings settings(Terminal terminal) {
        return SettingsReader.ofVerb(file, terminal.variables(), assignments);
    }

    /** The object stores of these settings, which are read only if a bucket is asked for. */
    public ObjectStores stores(Terminal terminal) {
        return new StorePlaces(() -> settings(terminal), terminal.variables());
    }

    /** The absolute data directory. */
    public Path directory(Terminal terminal) {
        // A user who names the directory need not be allowed to read the settings.
        Optional<Path> variable = terminal.variable(Setting.DATA_DIR.variable())
                .filter(any -> assignments.isEmpty())
                .map(Path::of);
        return data.or(() -> variable)
                .orElseGet(() -> Path.of(settings(terminal).text(Setting.DATA_DIR)))
                .toAbsolutePath()
                .normalize();
    }
}
