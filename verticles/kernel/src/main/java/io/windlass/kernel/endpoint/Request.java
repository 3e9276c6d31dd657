package io.windlass.kernel.endpoint;

import io.windlass.kernel.field.Field;
import java.util.Optional;

/** A parsed request whose fields have been validated individually. */
public interface Request extends SharedTable.Source {
    /** The tenant of the caller's key, 0 without keys. */
    int tenant();

    /** The sender; by default a client of a node without keys. */
    default Principal principal() {
        return Principal.unrestricted(Principal.Kind.ANONYMOUS, tenant());
    }

    /**
     * The arrival time in nanoseconds since 1970. Questions use it because they may not read a
     * clock.
     */
    long timeNanos();

    /** The system's time, by which signatures and tokens are dated. */
    default long systemNanos() {
        return timeNanos();
    }

    /** The value of a required field, or of an optional one with a default. */
    <T> T get(Field<T> field);

    /** The value of an optional field. */
    <T> Optional<T> find(Field<T> field);

    /** The newest committed shared table of this type that the edge knows. */
    @Override
    <T extends SharedTable> T shared(Class<T> type);

    /** The value of a field of small whole numbers, or {@code usual} if the request omits it. */
    default int number(Field<Long> field, int usual) {
        return find(field).map(Math::toIntExact).orElse(usual);
    }

    /**
     * Whether the client has closed its connection, so that an answer would be lost. Asked on the
     * caller's loop.
     */
    default boolean isAbandoned() {
        return false;
    }

    /** The routes of the other systems. */
    default UserRoutes routes() {
        return UserRoutes.NONE;
    }
}
