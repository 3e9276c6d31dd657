package io.windlass.kernel.record;

import io.windlass.kernel.field.FieldType;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Exposes a component to clients, under its name in snake_case.
 *
 * <p>It can also be used as a meta-annotation, to share one description among components.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.ANNOTATION_TYPE})
public @interface Property {
    /** The description for people: a phrase or a sentence. If empty, the glossary of the feature has it. */
    String value() default "";

    /** The name for clients, if it is not that of the component. */
    String name() default "";

    /**
     * A valid value as text. Records, lists, enums and {@code boolean} get a generated example if
     * it is empty.
     */
    String example() default "";

    /** The minimum of a number, in whole units, or the minimum length of a text. */
    long min() default 0;

    /**
     * The maximum of a number, in whole units, or the maximum length of a text in characters or of
     * a list in items. {@link #TYPICAL} means the type's maximum, 256 bytes or 100 items
     * respectively.
     */
    long max() default TYPICAL;

    /** The number of decimal places of a fixed-point {@code long}. */
    int places() default 0;

    /** Whether digits beyond {@link #places} are rounded, instead of being refused. */
    boolean rounded() default false;

    /** The regular expression of a text. */
    String pattern() default "";

    /** The value, as text, if a request leaves it out; for a list {@code []}. */
    String defaultValue() default "";

    /** The error code of a value that is not valid. */
    String code() default FieldType.INVALID_FIELD;

    /** The error code of a required value that is missing, if it is not {@link #code}. */
    String missingCode() default "";

    /** Whether a read answers an impossible name as not found, see {@link FieldType#sought}. */
    boolean sought() default false;

    /** Whether answers leave an empty {@code Optional} out, instead of writing {@code null}. */
    boolean omitted() default false;

    /** Whether it excludes the example of another member, see {@link FieldType.Alternative}. */
    boolean alternative() default false;

    /**
     * A custom parser for values that the other elements cannot describe. It needs a no-argument
     * constructor.
     */
    @SuppressWarnings("rawtypes")
    Class<? extends FieldType> type() default FieldType.class;

    /** See {@link #max}. */
    long TYPICAL = -1;
}
