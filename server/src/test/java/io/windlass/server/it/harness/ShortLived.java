package io.windlass.server.it.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Options for the nodes and tools of tests, which live for seconds. With the defaults a node spends
 * half of its processor time in the optimizing compiler and fills 256 MiB segments that it never
 * uses.
 *
 * <p>The build turns them on with {@code -Dwindlass.shortLived=true}. The nodes of a package,
 * {@code scripts/chaos} and {@code scripts/test --long} run with the defaults.
 */
public final class ShortLived {
    /** Turns the optimizing compiler off. */
    public static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    static final boolean IS_ON = Boolean.getBoolean("windlass.shortLived");

    /** Each TLS server encrypts its key for a store in memory, which takes that compiler a tenth of a second. */
    private static final String QUICK_KEY_STORE = "-Dkeystore.pkcs12.keyPbeIterationCount=1";

    private static final int SEGMENT_BYTES = 16 << 20;

    private ShortLived() {}

    /** The command line of a tool of this JDK, such as {@code java} or {@code javac}. */
    public static List<String> jdk(String tool, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        if (IS_ON) {
            String prefix = tool.equals("java") ? "" : "-J";
            command.addAll(List.of(prefix + QUICK_COMPILER, prefix + QUICK_KEY_STORE));
        }
        command.addAll(arguments);
        return command;
    }

    /** Sets a small segment size in {@code environment}, unless the test has chosen one. */
    static void useSmallSegments(Map<String, String> environment) {
        environment.putIfAbsent("WINDLASS_LOG_SEGMENT_BYTES", Integer.toString(SEGMENT_BYTES));
    }

    /** Applies these options, if they are on, to every JVM that a script starts. */
    public static void applyToScripts(Map<String, String> environment) {
        if (IS_ON) {
            useSmallSegments(environment);
            // Unlike JDK_JAVA_OPTIONS, this variable overrides the scripts' own options.
            environment.putIfAbsent("_JAVA_OPTIONS", QUICK_COMPILER + " -XX:-AlwaysPreTouch " + QUICK_KEY_STORE);
        }
    }

    /** The output of a script, without the line in which a JVM announces these options. */
    public static String withoutNotice(String printed) {
        return printed.replaceAll("(?m)^Picked up _JAVA_OPTIONS: .*\n", "");
    }
}
