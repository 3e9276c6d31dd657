package io.windlass.kernel.record;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component that was appended to a released message or row. In older ones it reads as 0, {@code false} or
 * empty.
 *
 * <p>A row whose added components have these values keeps its old bytes and digest, so older nodes can run beside this
 * build. Released events must therefore never be the first to set one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Since {
    /** The version of the message, or for a row the format, that added the component; from 2. */
    int value();
}
