package io.windlass.server;

import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.server.config.FileLimit;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.HttpConfig;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.process.OwnName;
import io.windlass.server.replica.ReplicaThreads;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps from settings to a {@link Node}. Signals and exit codes are left to {@link Main}. */
final class NodeStart {
    /** Operators know these lines under the name of the main class. */
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);

    private NodeStart() {}

    /** Opens and locks the data directory. */
    static FileDisk disk(Settings settings) throws IOException {
        Path directory = Path.of(settings.text(Setting.DATA_DIR));
        try {
            return FileDisk.open(directory, FileDisk.FILL_BYTES_PER_SECOND, settings.count(Setting.DISK_RESERVE_BYTES));
        } catch (FileSystemException e) {
            String reason = e.getReason() == null ? "permission denied" : e.getReason();
            String remedy = e instanceof AccessDeniedException && Files.isDirectory(directory)
                    ? "give it to this user with chown -R " + System.getProperty("user.name")
                    : "set data.dir to one that this user may write to";
            throw new IOException(
                    "cannot write to the data directory "
                            + directory.toAbsolutePath().normalize()
                            + " ("
                            + reason
                            + "): " + remedy,
                    e);
        }
    }

    /**
     * Logs the settings, salvages the journals, and makes a node that has not started.
     *
     * @param onMistake receives the reason why the node must exit
     */
    static Node node(
            Settings settings, NodeConfig config, FileDisk disk, Features.Maker maker, Consumer<String> onMistake)
            throws IOException {
        LOG.info("{}", BuildInfo.OWN);
        LOG.info("starting; settings: {}", settings.changes());
        LOG.info("limits: {}", JsonWriter.write(config.allLimits()));
        warnOfFewFiles(settings, config);
        if (config.memory().limit() > config.memory().heapBytes()) {
            LOG.warn("the limits of memory add up to more than the heap: lower memory.tables," + " or raise the heap");
        }
        if (config.systems().has(Systems.Name.PAYMENTS)
                && config.payments().hasSandbox()
                && !config.http().keys().isEmpty()) {
            LOG.warn("the payment sandbox is on, so test cards pay: set psp to stripe or none");
        }
        List<Integer> stored = GroupCounts.partitions(disk);
        List<String> torn = JournalReplay.torn(disk);
        torn.forEach(journal -> LOG.warn("{} is cut: its last write was interrupted, or is damaged", journal));
        JournalReplay.salvage(disk, journal -> ReplicaThreads.logs(journal, stored));
        if (config.peers().listenHost().isPresent()) {
            OwnName.await(config.peers().listenHost().get());
        }
        Node node = new Node(config, disk, maker, onMistake);
        node.journalsCut(torn.size());
        return node;
    }

    private static void warnOfFewFiles(Settings settings, NodeConfig config) {
        int connections = config.http().settings().sizes().connections();
        if (connections == config.memory().connections() && connections < HttpConfig.connections(settings)) {
            LOG.info("takes {} connections: more need a larger heap, or http.connections", connections);
        } else if (connections < HttpConfig.connections(settings)) {
            LOG.warn(
                    "takes {} connections instead of http.connections={}: the process may open only"
                            + " {} files. Raise that with ulimit -n, or LimitNOFILE of systemd",
                    connections,
                    HttpConfig.connections(settings),
                    FileLimit.max());
        }
    }
}
