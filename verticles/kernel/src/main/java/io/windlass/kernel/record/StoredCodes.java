package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.record.StoredCode.Code;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the constants of an enum by their stored codes. An unknown code is an error.
 *
 * @param <E> the enum
 */
public final class StoredCodes<E extends Enum<E> & StoredCode> {
    private static final int COUNT_MAX = 256;

    private static final ClassValue<Map<String, Integer>> DECLARED = new ClassValue<>() {
        @Override
        protected Map<String, Integer> computeValue(Class<?> type) {
            return Stream.of(type.getFields())
                    .filter(field -> field.isAnnotationPresent(Code.class))
                    .collect(Collectors.toMap(
                            Field::getName,
                            field -> field.getAnnotation(Code.class).value()));
        }
    };

    private final Class<E> type;
    private final Object[] constants = new Object[COUNT_MAX];

    private StoredCodes(Class<E> type) {
        this.type = type;
        for (E constant : type.getEnumConstants()) {
            int code = constant.code();
            Invariant.hold(
                    code >= 0 && code < COUNT_MAX && constants[code] == null,
                    type.getSimpleName() + "." + constant + " has no code of its own in 0 to 255");
            constants[code] = constant;
        }
    }

    /** Indexes the constants of {@code type}; fails unless their codes are unique. */
    public static <E extends Enum<E> & StoredCode> StoredCodes<E> of(Class<E> type) {
        return new StoredCodes<>(type);
    }

    /** The constant with a stored code. */
    public E get(int code) {
        Object constant = code < 0 || code >= COUNT_MAX ? null : constants[code];
        if (constant == null) {
            throw new Invariant(type.getSimpleName() + " has no constant with the code " + code);
        }
        return type.cast(constant);
    }

    /** The {@link Code} of a constant; -1 if it has none, which {@link #of} refuses. */
    static int declared(Enum<?> constant) {
        return DECLARED.get(constant.getDeclaringClass()).getOrDefault(constant.name(), -1);
    }
}
