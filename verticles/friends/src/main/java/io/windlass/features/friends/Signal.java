package io.windlass.features.friends;

/**
 * The kinds of signals between desks and views. Little-endian; texts are length-prefixed.
 *
 * <pre>
 *   from a desk to the view of a partition
 *     JOIN      client u32 | user u128 | round u32 | {@link SubscribedArea}, not in round 0
 *     LEAVE     client u32
 *     SEEN      client u32, 0 for none | user u128 | tenant u32 | {@link Sighting}
 *               accuracy in metres u16
 *     REPEATED  as SEEN
 *     WATCH     client u32 | user u128
 *
 *   from a view to a desk
 *     SEEN      {@link Sighting} | count u32 | clients u32 ...
 *     HIDDEN    user text | count u32 | clients u32 ...
 *     CIRCLE    client u32 | round u32 | count u32 | {@link Sighting} ...
 *     SELF      client u32 | {@link Sighting}
 *     INVITED, UNINVITED, ACCEPTED   client u32 | the other user text
 *
 *   sighting    user text | place u64 | time u64
 *   round       the generation of the client's subscription; 0 until it has an area
 * </pre>
 */
final class Signal {
    /** Subscribes a client or replaces its area. */
    static final int JOIN = 1;

    /** Unsubscribes a client. */
    static final int LEAVE = 2;

    /** Carries a location update. */
    static final int SEEN = 3;

    /** Hides a user from the listed clients. */
    static final int HIDDEN = 4;

    /** The answer to {@link #JOIN}: the friends of this partition that are in the circle. */
    static final int CIRCLE = 5;

    /** Carries the location of the client's own user. */
    static final int SELF = 6;

    /**
     * Resends a {@link #SEEN} of a client or of its friends to a view that may have lost it,
     * without adding to the history. A friend's may be coarse.
     */
    static final int REPEATED = 7;

    /** Subscribes a client to its user's invitations. Nodes of format 4 know neither this kind nor those below. */
    static final int WATCH = 8;

    /** Another user invites the client's user. */
    static final int INVITED = 9;

    /** That invitation is no longer open. */
    static final int UNINVITED = 10;

    /** Another user has accepted an invitation of the client's user. */
    static final int ACCEPTED = 11;

    private Signal() {}
}
