package io.windlass.perf.bench.load;

import io.windlass.server.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server in a child JVM with this JVM's class path and options; stopped on close. */
public record OwnProcess(ServerProcess process, Path logFile) implements AutoCloseable {
    /** The options file that this JVM was started with; set by the script. */
    private static final String OPTIONS = "windlass.options";

    /** The option for the default heap of a node on this machine; set by the script. */
    private static final String HEAP = "windlass.heap";

    /**
     * Starts a node with its data under {@code directory} and waits until it is ready.
     *
     * @param options additional JVM options
     * @param settings node settings, added to the ports and data directory that isolate it
     */
    public static OwnProcess node(Path directory, List<String> options, String... settings) {
        List<String> arguments = new ArrayList<>();
        List<String> own =
                List.of("http.host=127.0.0.1", "http.port=0", "binary.port=0", "data.dir=" + directory.resolve("data"));
        Stream.concat(own.stream(), Stream.of(settings))
                .forEach(setting -> arguments.addAll(List.of("--set", setting)));
        List<String> all = new ArrayList<>(options("jvm-node.options"));
        Optional.ofNullable(System.getProperty(HEAP)).ifPresent(all::add);
        all.addAll(options);
        return start(directory.resolve("node.log"), all, "io.windlass.server.Main", arguments);
    }

    /**
     * Refers to an options file next to the JDK's options file; empty unless a script started us.
     */
    static List<String> options(String file) {
        String options = System.getProperty(OPTIONS, "");
        return options.isEmpty() ? List.of() : List.of("@" + Path.of(options).resolveSibling(file));
    }

    /** Starts a main class and waits for its line {@code ready http://host:port}. */
    public static OwnProcess start(Path log, List<String> own, String main, List<String> arguments) {
        List<String> all = new ArrayList<>(
                List.of(System.getProperty("windlass.node.options", "").split(" ", -1)));
        all.removeIf(String::isEmpty);
        all.addAll(own);
        try {
            ProcessBuilder builder = new ProcessBuilder(command(all, main, arguments))
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
            Optional<ServerProcess> process = ServerProcess.start(builder);
            if (process.isEmpty()) {
                throw new BenchException("the server did not start:\n" + Files.readString(log));
            }
            return new OwnProcess(process.get(), log);
        } catch (IOException e) {
            throw new BenchException("cannot start " + main, e);
        }
    }

    /** The command that starts a main class with this class path and the options of its JDK. */
    static List<String> command(List<String> own, String main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(ServerProcess.java());
        String options = System.getProperty(OPTIONS, "");
        if (!options.isEmpty()) {
            command.add("@" + options);
        }
        command.add("-Dlogback.configurationFile=conf/logging.xml");
        command.addAll(own);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        command.addAll(arguments);
        return command;
    }

    public int port() {
        return process.address().getPort();
    }

    public long pid() {
        return process.pid();
    }

    /** The text that it wrote to standard error. */
    public String log() {
        try {
            return Files.readString(logFile);
        } catch (IOException e) {
            throw new BenchException("cannot read " + logFile, e);
        }
    }

    /** Asks the server to stop, and waits. */
    @Override
    public void close() {
        process.close();
    }
}
