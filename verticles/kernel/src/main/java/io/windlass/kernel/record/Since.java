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
 *
 * <p>A record that is relayed between nodes travels without the component until the cluster writes that format.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Since {
    /** The version of the message, or for a row or a relayed record the format, that added the component; from 2. */
    int value();
}
