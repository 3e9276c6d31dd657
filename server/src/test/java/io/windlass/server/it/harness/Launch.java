package io.windlass.server.it.harness;

import io.windlass.base.client.FreePort;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.kernel.ports.Clock;
import io.windlass.server.LocalNode;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes how to start a node. It runs in the JVM of the test, unless the test asks for a process or for something
 * that only a process has.
 *
 * @param data its data directory
 * @param settings its settings as {@code key=value}
 * @param clock its wall clock, if that is not the system's
 * @param process how to run it as {@code scripts/run} does, without the build step
 */
public record Launch(Path data, List<String> settings, Optional<WallClock> clock, Optional<Command> process) {

    /**
     * The command of a process.
     *
     * @param before a prefix of the command line, for example a tracer
     * @param around environment variables as {@code NAME=value}
     * @param checkout another version of the project, whose {@code scripts/run} starts the server
     */
    public record Command(List<String> before, List<String> around, Optional<Path> checkout) {}

    /** A node on any free port. */
    public static Launch on(Path data) {
        return new Launch(data, List.of("http.port=0", "binary.port=0"), Optional.empty(), Optional.empty());
    }

    /** A copy with one more setting, which overrides earlier ones. */
    public Launch with(String setting) {
        return with(List.of(setting));
    }

    /** A copy with more settings, which override earlier ones. */
    public Launch with(List<String> more) {
        return new Launch(data, Stream.concat(settings.stream(), more.stream()).toList(), clock, process);
    }

    /** A copy that runs on another wall clock. */
    public Launch at(WallClock other) {
        return new Launch(data, settings, Optional.of(other), process);
    }

    /** A copy that runs as a process, which a test can kill, trace or wait for. */
    public Launch asProcess() {
        return as(command());
    }

    /** A copy that runs as a process with an environment variable. */
    public Launch withVariable(String variable) {
        return as(new Command(command().before(), List.of(variable), command().checkout()));
    }

    /** A copy that runs as a process under another program. */
    public Launch under(String... program) {
        return as(new Command(List.of(program), command().around(), command().checkout()));
    }

    /** A copy that runs the server of another checkout as a process. */
    public Launch from(Path otherCheckout) {
        return as(new Command(command().before(), command().around(), Optional.of(otherCheckout)));
    }

    private Launch as(Command command) {
        return new Launch(data, settings, clock, Optional.of(command));
    }

    private Command command() {
        return process.orElse(new Command(List.of(), List.of(), Optional.empty()));
    }

    /** Starts it, and does not wait until it serves. */
    public RunningServer start() throws IOException {
        return process.isPresent() ? new RunningServer(spawn(process.get())) : new RunningServer(new LocalNode(this));
    }

    /** Starts it and waits until it serves. */
    public RunningServer startReady() throws IOException {
        return start().awaitReady();
    }

    /** The settings of a node in this JVM, read from the same sources as those of a process. */
    public Settings read() {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("--settings", Project.root() + "/conf/windlass.yaml"));
        arguments.addAll(assignments());
        Map<String, String> variables = new HashMap<>(Map.of(LeaderTimeout.VARIABLE, LeaderTimeout.MILLIS));
        ShortLived.useSmallSegments(variables);
        return SettingsReader.read(arguments, variables);
    }

    /** The clock of a node in this JVM. */
    public Clock wallClock() {
        return clock.<Clock>map(own -> own).orElseGet(SystemClock::new);
    }

    private List<String> assignments() {
        return Stream.concat(Stream.of("data.dir=" + data), settings.stream())
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
    }

    private Process spawn(Command how) throws IOException {
        List<String> command = new ArrayList<>(how.before());
        command.addAll(
                how.checkout().map(root -> List.of(root + "/scripts/run")).orElseGet(Launch::thisBuild));
        command.addAll(assignments());
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(Project.root().toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.startsWith("WINDLASS_"));
        clock.map(WallClock::variables).ifPresent(variables::putAll);
        if (ShortLived.IS_ON) {
            ShortLived.useSmallSegments(variables);
        }
        if (ShortLived.IS_ON && LeaderTimeout.isKnownTo(how.checkout().orElse(Project.root()))) {
            variables.put(LeaderTimeout.VARIABLE, LeaderTimeout.MILLIS);
        }
        for (String variable : how.around()) {
            int equals = variable.indexOf('=');
            variables.put(variable.substring(0, equals), variable.substring(equals + 1));
        }
        how.checkout().ifPresent(root -> ShortLived.applyToScripts(variables));
        return builder.start();
    }

    private static List<String> thisBuild() {
        List<String> command = new ArrayList<>();
        command.addAll(ShortLived.jdk("java", List.of("@" + Project.jvmOptions())));
        command.add("-Dlogback.configurationFile=conf/logging.xml");
        command.addAll(Program.options());
        command.add("io.windlass.server.Main");
        return command;
    }

    /** A port that nobody listens on. */
    public static int freePort() {
        return FreePort.next();
    }
}
