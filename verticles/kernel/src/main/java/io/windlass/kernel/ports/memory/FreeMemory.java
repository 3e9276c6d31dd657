package io.windlass.kernel.ports.memory;

/**
 * The bytes that a part can still take on the fullest other node that must store the same data.
 *
 * @param node the name of that node
 */
public record FreeMemory(String node, long bytes) {
    /** No other node limits the data. */
    public static final FreeMemory UNLIMITED = new FreeMemory("", Long.MAX_VALUE);

    /** The one with fewer bytes. */
    public FreeMemory least(FreeMemory other) {
        return other.bytes < bytes ? other : this;
    }
}
