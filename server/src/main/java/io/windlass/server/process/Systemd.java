package io.windlass.server.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * Speaks to systemd through its programs.
 *
 * @param variables the environment of this process
 */
public record Systemd(Map<String, String> variables) {
    private static final String UNIT = "windlass.service";

    /** Tells a unit of {@code Type=notify} that the node serves. Blocks. Java has no Unix datagrams of its own. */
    public void ready() {
        try {
            if (variables.containsKey("NOTIFY_SOCKET")) {
                run("systemd-notify", "--ready");
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(Systemd.class)
                    .warn("cannot tell systemd that the node is ready: {}", e.getMessage());
        }
    }

    /** Whether the unit exists, and starts a node with this file of settings. */
    public boolean runs(Path settings) {
        try {
            return run("systemctl", "show", "--property=ExecStart", UNIT).contains(" " + settings + " ");
        } catch (IOException noSystemd) {
            return false;
        }
    }

    public void stop() throws IOException {
        run("systemctl", "stop", UNIT);
    }

    /** Enables and restarts the unit, without waiting: the first node of a cluster is not ready before the others. */
    public void restart() throws IOException {
        run("systemctl", "enable", UNIT);
        run("systemctl", "restart", "--no-block", UNIT);
    }

    private String run(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("/usr/bin/env").redirectErrorStream(true);
        builder.command().addAll(List.of(command));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output.strip());
        }
        return output;
    }
}
