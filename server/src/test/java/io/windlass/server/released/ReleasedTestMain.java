package io.windlass.server.released;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs test classes on the class path of a release. It can use no other class of this build. */
public final class ReleasedTestMain implements TestExecutionListener {
    /** The methods that start a cluster, or a node of the release inside this JVM. */
    private static final String WITHOUT_SINGLE_NODE =
            ".*#(.*WithoutTheLeader|.*WhileANodeIsGone.*|aFailedRefundIsCountedAndReachesAnAccount.*)";

    private final Properties failures = new Properties();
    private boolean hasRunATest;

    private ReleasedTestMain() {}

    /** Takes the names of the classes, and writes the failures of each into a file of that name. */
    public static void main(String[] classes) throws IOException {
        for (String name : classes) {
            run(name);
        }
        System.exit(0);
    }

    private static void run(String name) throws IOException {
        ReleasedTestMain run = new ReleasedTestMain();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(name))
                                .filters(MethodFilter.excludeMethodNamePatterns(WITHOUT_SINGLE_NODE))
                                .build(),
                        run);
        if (!run.hasRunATest) {
            run.failures.setProperty("all", "no test has run");
        }
        try (OutputStream out = Files.newOutputStream(Path.of(name))) {
            run.failures.store(out, null);
        }
    }

    /** A test that is aborted by an assumption counts as failed. */
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        hasRunATest |= test.isTest();
        String name = test.getLegacyReportingName().replaceFirst("\\(.*\\)", "");
        result.getThrowable().ifPresent(failure -> failures.setProperty(name, failure + places(failure)));
    }

    private static String places(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().endsWith("IT"))
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining());
    }
}
