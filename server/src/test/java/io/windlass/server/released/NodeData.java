package io.windlass.server.released;

/** The data of the node that a released program meets. */
enum NodeData {
    /** This build has begun it. */
    NEW,
    /** The program's release has begun it. */
    UPGRADED
}
