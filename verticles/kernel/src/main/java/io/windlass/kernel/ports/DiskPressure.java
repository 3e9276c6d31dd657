package io.windlass.kernel.ports;

/** The depth to which the reserve of a disk is used up, in ascending order. */
public enum DiskPressure {
    /** The reserve is untouched. */
    NONE,
    /** Only the reserve is free. */
    LOW,
    /** Half of the reserve is free at most. */
    HIGH,
    /** The rest is just enough for commands that free room. */
    CRITICAL
}
