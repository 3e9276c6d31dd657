package io.windlass.kernel.ports.memory;

/** The lasting memory that a write adds, in the order in which a full pool admits it longest. */
public enum Growth {
    /** Nothing that stays in memory: a transfer, an appended message, a sample of a known series. */
    NONE,
    /** Perhaps a little, for something that exists: a hold, longer metadata. */
    CHANGE,
    /** A new item: an account, a player, a delayed message, a series. */
    NEW_ITEM
}
