package io.windlass.server.released;

import io.windlass.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a node of this build. If its data directory is new, a release begins it first. Released tests count events
 * from the first, so the release serves no request. It can use no other test class.
 */
public final class UpgradedNodeMain {
    private static final String DATA = "data.dir=";

    private UpgradedNodeMain() {}

    /** Takes the checkout of the release, then properties, the main class and the arguments of a node or a verb. */
    public static void main(String[] arguments) throws Exception {
        int at = 1;
        for (; arguments[at].startsWith("-D"); at++) {
            String[] property = arguments[at].substring(2).split("=", 2);
            System.setProperty(property[0], property[1]);
        }
        List<String> rest = List.of(arguments).subList(at + 1, arguments.length);
        Class<?> program = Class.forName(arguments[at]);
        if (program == Main.class) {
            provideData(arguments[0], rest);
        }
        program.getMethod("main", String[].class).invoke(null, (Object) rest.toArray(String[]::new));
    }

    private static void provideData(String checkout, List<String> ofNode) throws IOException, InterruptedException {
        Path data = ofNode.stream()
                .filter(setting -> setting.startsWith(DATA))
                .map(setting -> Path.of(setting.substring(DATA.length())))
                .findFirst()
                .orElseThrow();
        if (!Files.exists(data.resolve("groups"))) {
            List<String> stored = ofNode.stream()
                    .filter(setting -> setting.matches("(groups|log|node)\\..*"))
                    .toList();
            Path begun = Path.of("data " + String.join(" ", stored)).toAbsolutePath();
            if (!Files.exists(begun)) {
                begin(checkout, stored, begun);
            }
            Files.createDirectories(data);
            awaitSuccess(new ProcessBuilder("cp", "-a", begun + "/.", data.toString())
                    .inheritIO()
                    .start());
        }
    }

    /** Lets the release begin a directory, which all nodes with these settings copy. */
    private static void begin(String checkout, List<String> stored, Path begun)
            throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(begun.getParent(), "data");
        List<String> settings = new ArrayList<>(stored);
        settings.addAll(List.of(DATA + data, "http.port=0", "binary.port=0"));
        ProcessBuilder builder = new ProcessBuilder(checkout + "/scripts/run");
        settings.forEach(setting -> builder.command().addAll(List.of("--set", setting)));
        builder.environment().put("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:-AlwaysPreTouch");
        Process node = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        if (node.inputReader().lines().anyMatch(line -> line.startsWith("ready "))) {
            node.toHandle().destroy();
        }
        awaitSuccess(node);
        // Another test may have been quicker.
        if (!data.toFile().renameTo(begun.toFile()) && !Files.exists(begun)) {
            throw new IOException("cannot create " + begun);
        }
    }

    private static void awaitSuccess(Process process) throws IOException, InterruptedException {
        if (process.waitFor() != 0) {
            throw new IOException("the data of the release was not made: " + process);
        }
    }
}
