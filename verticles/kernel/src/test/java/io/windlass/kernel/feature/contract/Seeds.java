package io.windlass.kernel.feature.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method with a {@code long} parameter once for each of some seeds, always the same.
 *
 * <p>{@code -Dseed=N} runs only seed N, {@code -Dwindlass.seeds=K} multiplies the count by K, and
 * {@code -Dwindlass.first=N} begins with the N-th seed. A failing seed is printed.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Tag("seeded")
@Tag("seeds")
@ExtendWith(SeedsExtension.class)
public @interface Seeds {
    /** The number of seeds. */
    int value();
}
