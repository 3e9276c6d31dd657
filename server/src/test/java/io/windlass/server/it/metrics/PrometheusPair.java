package io.windlass.server.it.metrics;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A real Prometheus and a real Alertmanager, which read their files from one directory. */
final class PrometheusPair {
    final Client prometheus = client();
    final Client alertmanager = client();

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    PrometheusPair(Path directory) {
        this.directory = directory;
    }

    private static Client client() {
        return new Client(URI.create("http://127.0.0.1:" + Launch.freePort()));
    }

    void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    void start() throws IOException {
        start(
                alertmanager,
                "prometheus-alertmanager",
                "--config.file=alertmanager.yml",
                "--storage.path=manager",
                "--cluster.listen-address=");
        start(
                prometheus,
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=samples",
                "--web.enable-lifecycle",
                "--rules.alert.resend-delay=4s");
    }

    private void start(Client client, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(arguments)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(arguments[0] + ".log").toFile());
        builder.command().add("--web.listen-address=" + client.base().getAuthority());
        processes.add(builder.start());
    }

    void reload() throws IOException {
        for (Process process : processes) {
            new ProcessBuilder("kill", "-HUP", "" + process.pid())
                    .start()
                    .onExit()
                    .join();
        }
    }

    /** Kills Prometheus, whose clean stop may report an open scrape as failed. Alertmanager saves its state. */
    void kill() {
        processes.get(1).destroyForcibly();
        stop();
    }

    void stop() {
        processes.forEach(Process::destroy);
        processes.forEach(process -> process.onExit().join());
        processes.clear();
    }
}
