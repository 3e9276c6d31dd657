package io.windlass.kernel.ports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Small objects by key, in a bucket or a directory. An object appears whole or not at all, and
 * every call sees the changes that ended before it began. Any thread that may wait.
 */
public interface ObjectStore {
    /**
     * An object in a listing.
     *
     * @param modifiedMillis since 1970, by the clock of the store
     */
    record Listed(String key, long modifiedMillis) {}

    /** The address of the store, as the user names it. */
    String place();

    /** Durably creates or replaces an object. */
    void put(String key, byte[] content) throws IOException;

    /** The content of an object; empty if there is none. */
    Optional<byte[]> get(String key) throws IOException;

    /** Passes all objects below {@code folder}, at any depth and in any order. */
    void list(String folder, Consumer<Listed> receiver) throws IOException;

    /** Deletes an object, if it exists. */
    void delete(String key) throws IOException;

    /** The objects below a folder that has few of them. */
    default List<Listed> list(String folder) throws IOException {
        List<Listed> all = new ArrayList<>();
        list(folder, all::add);
        return all;
    }
}
