package io.windlass.server.demo;

import io.windlass.edge.disk.Directories;
import io.windlass.server.process.ServerProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A node on a free port, with a data directory that is thrown away at the end. */
record OwnNode(Path directory, ServerProcess process) implements AutoCloseable {

    /** Starts a node with the options and classes of this JVM, and waits until it is ready. */
    static OwnNode start() throws IOException {
        Path directory = Files.createTempDirectory("windlass-demo");
        List<String> command = new ArrayList<>();
        command.add(ServerProcess.java());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add("io.windlass.server.Main");
        command.addAll(List.of("--set", "http.port=0", "--set", "binary.port=0"));
        command.addAll(List.of("--set", "data.dir=" + directory));
        Path log = directory.resolve("log");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectError(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("WINDLASS_"));
        ServerProcess process =
                ServerProcess.start(builder).orElseThrow(() -> new IOException("the node did not start, see " + log));
        return new OwnNode(directory, process);
    }

    /** The address of the node. */
    URI address() {
        return process.address();
    }

    /** Stops the node, by force if it does not stop by itself, and throws its data away. */
    @Override
    public void close() throws IOException {
        process.close();
        Directories.delete(directory);
    }
}
