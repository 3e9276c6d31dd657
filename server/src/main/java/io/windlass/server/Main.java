package io.windlass.server;

import ch.qos.logback.classic.LoggerContext;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.server.admin.NewKey;
import io.windlass.server.config.FileLimit;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.HttpConfig;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.process.Hangup;
import io.windlass.server.process.OwnName;
import io.windlass.server.process.Systemd;
import io.windlass.server.replica.ReplicaThreads;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts one node, prints {@code ready} when it serves, stops it cleanly on SIGTERM, and reads its
 * keys again on SIGHUP.
 *
 * <p>Exit codes: 0 after a clean stop, 1 when the node cannot go on, 2 for wrong settings.
 */
public final class Main {
    /** First, so that it runs while logging and the settings are loaded. */
    private static final Thread LOADING_FEATURES = loadFeatures();

    private static final Logger LOG = LoggerFactory.getLogger(Main.class);
    private static final int STOP_SECONDS = 20;
    private static final int FAILED = 1;
    private static final int WRONG_SETTINGS = 2;

    private Main() {}

    /** Runs until stopped. */
    public static void main(String[] arguments) {
        try {
            if (arguments.length > 0 && arguments[0].equals(NewKey.ARGUMENT)) {
                NewKey.print(List.of(arguments), System.out);
                return;
            }
            run(() -> SettingsReader.read(List.of(arguments), System.getenv()));
        } catch (SettingsException e) {
            end(WRONG_SETTINGS, e.getMessage());
        } catch (IOException | InterruptedException | RuntimeException e) {
            end(FAILED, words(e));
        }
    }

    private static void run(Supplier<Settings> reader) throws IOException, InterruptedException {
        Settings settings = reader.get();
        FileDisk disk = disk(Path.of(settings.text(Setting.DATA_DIR)), settings.count(Setting.DISK_RESERVE_BYTES));
        // Two threads that initialize the same classes could wait for each other.
        LOADING_FEATURES.join();
        NodeConfig config = NodeConfig.of(settings, new GroupCounts(disk));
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
        Node node = new Node(config, disk, Features::with, lastLine -> end(FAILED, lastLine));
        node.journalsCut(torn.size());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> exit(node), "stop"));
        if (!Hangup.handle(() -> reload(node, reader))) {
            LOG.info("SIGHUP is ignored, as under nohup: new http.keys need a restart");
        }
        node.removed().onSuccess(done -> new Thread(() -> leave(node), "stop").start());
        node.start()
                .onSuccess(port -> ready(config, port))
                .onFailure(problem -> end(FAILED, "cannot start: " + words(problem)));
    }

    /** Describing the records of all systems takes a quarter of a start, and needs no setting. */
    private static Thread loadFeatures() {
        Thread loading = new Thread(Features::load, "load-features");
        loading.setDaemon(true);
        loading.start();
        return loading;
    }

    private static void reload(Node node, Supplier<Settings> reader) {
        try {
            node.access().reload(HttpConfig.keys(reader.get()));
        } catch (SettingsException e) {
            LOG.error("the old keys stay: {}", e.getMessage());
        }
    }

    private static FileDisk disk(Path directory, long reserveBytes) throws IOException {
        try {
            return FileDisk.open(directory, FileDisk.FILL_BYTES_PER_SECOND, reserveBytes);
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

    private static void ready(NodeConfig config, int port) {
        System.out.println("ready " + config.http().address(port));
        System.out.flush();
        new Thread(new Systemd(System.getenv())::ready, "notify").start();
    }

    private static void exit(Node node) {
        stop(node);
        Runtime.getRuntime().halt(0);
    }

    private static void leave(Node node) {
        stop(node);
        end(
                0,
                "this node was removed from the cluster, and its partitions are on other nodes."
                        + " Take it out of peers.nodes where it is listed; to add it again, empty"
                        + " its data.dir");
    }

    private static void stop(Node node) {
        LOG.info("stopping");
        try {
            node.stop().toCompletionStage().toCompletableFuture().get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (Exception e) {
            end(FAILED, "the stop was not clean: " + e);
        }
        LOG.info("stopped");
    }

    /**
     * Describes {@code problem}, including its class name unless it is a plain {@code IOException}.
     */
    private static String words(Throwable problem) {
        boolean isSentence = problem.getClass() == IOException.class || problem instanceof DamagedLogException;
        return isSentence ? problem.getMessage() : problem.toString();
    }

    /**
     * Prints a final message and halts. Stops logging first and is synchronized, so that other
     * failing threads cannot print after it.
     */
    private static synchronized void end(int code, String lastLine) {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
        System.err.println("windlass: " + lastLine);
        System.err.flush();
        Runtime.getRuntime().halt(code);
    }
}
