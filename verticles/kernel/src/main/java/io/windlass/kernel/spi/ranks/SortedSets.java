package io.windlass.kernel.spi.ranks;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An external engine that keeps sorted sets, fed by notices. Thread-safe. Each callback runs once,
 * on any thread, with an empty result if the engine does not answer.
 */
public interface SortedSets {
    /** The instance to use when no engine is configured. */
    @SuppressWarnings("ClassInitializationDeadlock") // Only this line initializes the subclass.
    SortedSets NONE = new NoSortedSets();

    /** A member and its score. */
    record Member(String name, long score) {}

    /**
     * A range of consecutive members, the best score first: the lowest if the set is read in
     * ascending order.
     *
     * @param place the zero-based position of the first member
     * @param above the number of members with a better score than the first
     */
    record Stretch(long place, long above, List<Member> members) {}

    /** Whether an engine is configured. */
    boolean isThere();

    /** Whether several partitions feed it. Their notices arrive in no common order. */
    default boolean hasSeveralWriters() {
        return false;
    }

    /** Reads up to {@code count} members of a set, starting at {@code place}. */
    void read(int tenant, String set, boolean isAscending, long place, int count, Consumer<Optional<Stretch>> onRead);

    /** Reads up to {@code count} members that sort after {@code last}, which may have moved or left since. */
    void after(int tenant, String set, boolean isAscending, Member last, int count, Consumer<Optional<Stretch>> onRead);

    /**
     * Reads {@code member} with up to {@code each} neighbours on either side; the range is empty if
     * it is absent.
     */
    void around(
            int tenant, String set, boolean isAscending, String member, int each, Consumer<Optional<Stretch>> onRead);

    /** Reads the scores of {@code members}, omitting absent ones. */
    void find(int tenant, String set, List<String> members, Consumer<Optional<List<Member>>> onFound);
}
