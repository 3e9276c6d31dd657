package io.windlass.server.it.harness;

import io.windlass.base.client.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes how to start a server as {@code scripts/run} does, without the build step.
 *
 * @param data its data directory
 * @param settings its settings as {@code key=value}
 * @param before a prefix of the command line, for example a tracer
 * @param around environment variables as {@code NAME=value}
 * @param checkout another version of the project, whose {@code scripts/run} starts the server
 */
public record Launch(
        Path data, List<String> settings, List<String> before, List<String> around, Optional<Path> checkout) {

    /** A server on any free port. */
    public static Launch on(Path data) {
        return new Launch(data, List.of("http.port=0", "binary.port=0"), List.of(), List.of(), Optional.empty());
    }

    /** A copy with one more setting, which overrides earlier ones. */
    public Launch with(String setting) {
        List<String> more = new ArrayList<>(settings);
        more.add(setting);
        return new Launch(data, List.copyOf(more), before, around, checkout);
    }

    /** A copy with one more environment variable. */
    public Launch withVariable(String variable) {
        return new Launch(data, settings, before, List.of(variable), checkout);
    }

    /** A copy that runs the server under another program. */
    public Launch under(String... program) {
        return new Launch(data, settings, List.of(program), around, checkout);
    }

    /** A copy that runs the server of another checkout. */
    public Launch from(Path otherCheckout) {
        return new Launch(data, settings, before, around, Optional.of(otherCheckout));
    }

    /** Starts it and returns at once. */
    public RunningServer start() throws IOException {
        List<String> command = new ArrayList<>(before);
        command.addAll(checkout.map(root -> List.of(root + "/scripts/run")).orElseGet(Launch::thisBuild));
        command.addAll(List.of("--set", "data.dir=" + data));
        settings.forEach(setting -> command.addAll(List.of("--set", setting)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(Project.root().toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("WINDLASS_"));
        for (String variable : around) {
            int equals = variable.indexOf('=');
            builder.environment().put(variable.substring(0, equals), variable.substring(equals + 1));
        }
        if (ShortLived.IS_ON) {
            ShortLived.useSmallSegments(builder.environment());
        }
        checkout.ifPresent(root -> ShortLived.applyToScripts(builder.environment()));
        return new RunningServer(builder.start());
    }

    private static List<String> thisBuild() {
        List<String> command = new ArrayList<>();
        command.addAll(ShortLived.jdk("java", List.of("@" + Project.jvmOptions())));
        command.add("-Dlogback.configurationFile=conf/logging.xml");
        command.addAll(Program.options());
        command.add("io.windlass.server.Main");
        return command;
    }

    /** Starts it and waits until it serves. */
    public RunningServer startReady() throws IOException {
        RunningServer server = start();
        server.awaitReady();
        return server;
    }

    /** A port that nobody listens on. */
    public static int freePort() {
        return FreePort.next();
    }
}
