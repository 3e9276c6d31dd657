package io.windlass.base.client;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

/** Applies the default timeout to dynamic tests, which JUnit leaves without one. */
public final class DynamicTestTimeout implements InvocationInterceptor {
    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        // The build sets it in seconds, without a unit.
        long seconds = context.getConfigurationParameter(Timeout.DEFAULT_TIMEOUT_PROPERTY_NAME, Long::parseLong)
                .orElse(0L);
        if (seconds == 0) {
            invocation.proceed();
        } else {
            assertTimeoutPreemptively(Duration.ofSeconds(seconds), invocation::proceed);
        }
    }
}
