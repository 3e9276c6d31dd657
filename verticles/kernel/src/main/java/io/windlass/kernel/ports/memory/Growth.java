package io.windlass.kernel.ports.memory;

/** The lasting memory that a write adds, in the order in which a full pool admits it longest. */
public enum Growth {
    /** Nothing that stays in memory: a transfer, a sample of a known series. */
    NONE,
    /** A little that later moves to a file, such as the index entry of an appended message. */
    BOUNDED,
    /** Perhaps a little, for something that exists: a hold, longer metadata. */
    CHANGE,
    /** A new item: an account, a player, a delayed message, a series. */
    NEW_ITEM
}
