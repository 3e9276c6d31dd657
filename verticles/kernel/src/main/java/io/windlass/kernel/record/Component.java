package io.windlass.kernel.record;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.RecordComponent;
import java.util.Optional;

/**
 * One component of a described record.
 *
 * @param declared the Java declaration
 * @param where the qualified name, for error messages
 * @param kind the codec
 * @param since the first version of a message, or format of a row, that has it
 * @param accessor the getter: {@code (Object) Object}
 */
record Component(RecordComponent declared, String where, Kind kind, int since, MethodHandle accessor) {
    /** Reads this component of {@code holder}. */
    Object of(Object holder) {
        return Handles.call(accessor, holder);
    }

    /** Whether {@code holder} has the value that older records read as. */
    boolean isDefaultIn(Object holder) {
        return kind.nothing().equals(of(holder));
    }

    boolean has(Class<? extends Annotation> annotation) {
        return declared.isAnnotationPresent(annotation);
    }

    /** The component's {@link Property}, declared directly or as a meta-annotation. */
    Optional<Property> property() {
        Property own = declared.getAnnotation(Property.class);
        if (own != null) {
            return Optional.of(own);
        }
        for (Annotation annotation : declared.getAnnotations()) {
            Property shared = annotation.annotationType().getAnnotation(Property.class);
            if (shared != null) {
                return Optional.of(shared);
            }
        }
        return Optional.empty();
    }
}
