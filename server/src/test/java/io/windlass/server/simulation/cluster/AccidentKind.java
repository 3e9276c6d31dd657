package io.windlass.server.simulation.cluster;

/** The accidents that can happen to a cluster. */
enum AccidentKind {
    /** A machine loses power, and with it all unsynced writes. */
    POWER,
    /** A process is killed; the machine keeps running. */
    KILL,
    /** All machines lose their power at about the same time. */
    ALL_POWER,
    /** The power fails at one of the next steps of a disk. */
    POWER_AT_STEP,
    /** A machine's disk is wiped. It is always the same minority, so a majority keeps its data. */
    WIPE,
    /** A process is suspended for a while without noticing. */
    PAUSE,
    /** One thread of a process is suspended for a while, and the others keep running. */
    STALL,
    /** A machine runs many times slower for a while. */
    SLOW,
    /** Nothing that one node sends reaches another one. */
    ONE_WAY,
    /** The network splits the nodes into two groups. */
    SPLIT,
    /** Two groups of nodes are connected only through one node. */
    BRIDGE,
    /** The leader is cut off. */
    LEADER_ALONE,
    /** The connections of a node break and reconnect at once. */
    BREAK,
    /** The clock of one machine, or that of each, is set to another date. */
    CLOCK_JUMP,
    /** A write fails. */
    WRITE_ERROR,
    /** A sync fails, and part of what it had to sync is lost. */
    SYNC_ERROR
}
