package io.windlass.server;

import ch.qos.logback.classic.LoggerContext;
import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.server.admin.NewKey;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.HttpConfig;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.process.Hangup;
import io.windlass.server.process.Systemd;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import io.windlass.server.systems.Features;
import java.io.IOException;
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
        FileDisk disk = NodeStart.disk(settings);
        // Two threads that initialize the same classes could wait for each other.
        LOADING_FEATURES.join();
        NodeConfig config = NodeConfig.of(settings, new GroupCounts(disk));
        Node node = NodeStart.node(settings, config, disk, Features::with, lastLine -> end(FAILED, lastLine));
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
