package io.windlass.kernel.record;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an id, a {@code String} or a {@code CommandId}, that chooses the partition of a request.
 * Several ids of a request have to live in one partition.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface PartitionKey {
    /** Marks a key whose colons ask for no affinity, see {@link io.windlass.kernel.endpoint.Route#whole}. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @interface Whole {}
}
