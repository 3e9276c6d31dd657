package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directory that looks like the project's, for the commands of one page. Its node or cluster has
 * data and ports of its own: the ports that the page names are replaced in commands and outputs.
 */
public final class Workplace implements AutoCloseable {
    private static final String HTTP = "8080";
    private static final String BINARY = "7070";
    private static final String REDIS = "6379";
    private static final String KAFKA = "9092";

    /** Ports of a mail server, an exporter, Prometheus and Alertmanager. */
    private static final List<String> MONITORING = List.of("2525", "9110", "9190", "9191", "9193");

    private static final String RUN = "windlass serve";
    private static final List<String> FOLDERS = List.of("conf", "scripts", "server");
    private static final int NODES = 3;
    private static final int FIRST_NODE = 8081;
    private static final Pattern COMING_DATE = Pattern.compile("\\b20[3-8]\\d-\\d\\d-");
    private static final Pattern PROGRAM = Pattern.compile("```java\n(.*?class (\\w+) .*?)```", Pattern.DOTALL);

    private final Path project;
    private final Path data;
    private final Path bin;
    private final Cluster cluster;
    private final Map<String, String> ports = new HashMap<>();
    private final Shell shell;
    private final List<Process> background = new ArrayList<>();
    private Optional<RunningServer> node = Optional.empty();
    private boolean hasCluster;
    private String target;
    private String lastStart = RUN;

    /** Creates an empty workplace. */
    public Workplace(Path directory) throws IOException {
        this.project = Files.createDirectory(directory.resolve("project"));
        this.data = directory.resolve("data");
        this.cluster = new Cluster(directory.resolve("cluster"));
        this.shell = new Shell(project, directory.resolve("errors"), this::environment);
        for (String port : List.of(HTTP, BINARY, REDIS, KAFKA)) {
            ports.put(port, Integer.toString(Launch.freePort()));
        }
        for (String port : MONITORING) {
            ports.put(port, Integer.toString(Launch.freePort()));
        }
        for (int i = 0; i < NODES; i++) {
            ports.put(Integer.toString(FIRST_NODE + i), Integer.toString(cluster.base() + i));
        }
        this.bin = Files.createDirectory(directory.resolve("bin"));
        link(Project.root(), Program.target());
    }

    /** Lets the commands run on a day before the dates that a page takes for the future, if it has such dates. */
    public void useCalendarOf(String page) {
        if (COMING_DATE.matcher(page).find()) {
            WallClock.onAnOrdinaryDay().variables().forEach(cluster::set);
        }
    }

    /** Lets a release run the commands, from the first one until {@link #upgrade}. */
    public void useRelease(Path checkout) throws IOException {
        unlink();
        link(checkout, "target-run");
        if (!LeaderTimeout.isKnownTo(checkout)) {
            cluster.useDefaultLeaderTimeout();
        }
    }

    /** Stops the node or cluster of the release, and starts this build on its data. */
    public void upgrade() throws Exception {
        if (hasCluster) {
            run("scripts/cluster stop");
        } else if (node.isEmpty()) {
            start(RUN);
        }
        node.ifPresent(RunningServer::terminate);
        unlink();
        link(Project.root(), Program.target());
        run(hasCluster ? "scripts/cluster start" : lastStart);
    }

    /** Whether commands with {@code curl --json} can be run here. */
    public boolean hasCurl() throws InterruptedException {
        return shell.hasCurl();
    }

    /** Saves each Java program of a page as a file. */
    public void savePrograms(String page) throws IOException {
        Matcher program = PROGRAM.matcher(page);
        while (program.find()) {
            Files.writeString(project.resolve(program.group(2) + ".java"), withOwnPorts(program.group(1)));
        }
    }

    /** Runs a command; returns what it prints to standard output, with the ports of the page. */
    public String run(String command) throws Exception {
        if (command.startsWith("kill -HUP ")) {
            return shell.run("kill -HUP " + node.orElseThrow().pid()).output();
        }
        if (command.startsWith("kill -9 ")) {
            node.orElseThrow().kill();
            return "";
        }
        if ((command.startsWith(RUN) || command.startsWith("scripts/run")) && !command.contains("--new-key")) {
            return start(command);
        }
        if (command.endsWith(" &")) {
            String program = withOwnPorts(command.substring(0, command.length() - 1));
            background.add(shell.prepare("exec " + program).start());
            return "";
        }
        hasCluster |= command.startsWith("scripts/cluster start");
        if (node.isEmpty() && !hasCluster) {
            start(RUN);
        }
        Shell.Printed printed = shell.run(withOwnPorts(command));
        // A curl that asks several nodes exits with the code of the last, which may be dead.
        if (!command.contains("808[")) {
            assertEquals(0, printed.code(), () -> command + " failed:\n" + shell.errorText());
        }
        return withPortsOfThePage(ShortLived.withoutNotice(printed.output()));
    }

    @Override
    public void close() throws IOException {
        background.forEach(process -> process.destroyForcibly().onExit().join());
        node.ifPresent(RunningServer::close);
        if (hasCluster) {
            cluster.close();
        }
        cluster.releasePorts();
        unlink();
    }

    private void link(Path root, String build) throws IOException {
        target = build;
        cluster.set("WINDLASS_CLUSTER_TARGET", build);
        Files.createSymbolicLink(project.resolve("lib"), root.resolve("server/" + build + "/lib"));
        Files.createSymbolicLink(bin.resolve("windlass"), root.resolve("scripts/windlass"));
        for (String folder : FOLDERS) {
            Files.createSymbolicLink(project.resolve(folder), root.resolve(folder));
        }
    }

    private void unlink() throws IOException {
        Files.delete(bin.resolve("windlass"));
        Files.delete(project.resolve("lib"));
        for (String folder : FOLDERS) {
            Files.delete(project.resolve(folder));
        }
    }

    private String start(String command) throws IOException {
        node.ifPresent(RunningServer::terminate);
        lastStart = command;
        ProcessBuilder builder = shell.prepare("exec " + withOwnPorts(command));
        RunningServer started = new RunningServer(builder.start());
        node = Optional.of(started);
        return withPortsOfThePage("ready " + started.awaitReady().client().base());
    }

    /** Makes the scripts use this build's program and leave the project's data alone. */
    private void environment(Map<String, String> variables) {
        cluster.environment(variables);
        String java = Path.of(System.getProperty("java.home"), "bin").toString();
        variables.merge("PATH", java, (path, own) -> String.join(File.pathSeparator, bin.toString(), own, path));
        variables.put("BUILT_TARGET", target);
        variables.put("WINDLASS_DATA_DIR", data.toString());
        variables.put("WINDLASS_HTTP_PORT", ports.get(HTTP));
        variables.put("WINDLASS_BINARY_PORT", ports.get(BINARY));
    }

    private String withOwnPorts(String text) {
        String all = "[" + cluster.base() + "-" + (cluster.base() + NODES - 1) + "]";
        String replaced = text.replace("808[1-3]", all).replace("localhost", "127.0.0.1");
        for (Map.Entry<String, String> port : ports.entrySet()) {
            replaced = replaced.replaceAll("\\b" + port.getKey() + "\\b", port.getValue());
        }
        return replaced;
    }

    private String withPortsOfThePage(String text) {
        String replaced = text;
        for (Map.Entry<String, String> port : ports.entrySet()) {
            replaced = replaced.replaceAll("\\b" + port.getValue() + "\\b", port.getKey());
        }
        return replaced;
    }
}
