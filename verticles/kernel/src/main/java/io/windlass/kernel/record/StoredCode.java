package io.windlass.kernel.record;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Locale;

/**
 * An enum whose constants are stored as codes, which are never changed or reused: see {@link
 * StoredCodes}.
 */
public interface StoredCode {
    /** The constant's name; every enum has it. */
    String name();

    /** The {@link Code} of the constant. An enum of a hot path returns a field instead, which saves a lookup. */
    default int code() {
        return StoredCodes.declared((Enum<?>) this);
    }

    /** The constant's name in the API. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Declares the stored code of a constant. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    @interface Code {
        /** 0 to 255. */
        int value();
    }
}
