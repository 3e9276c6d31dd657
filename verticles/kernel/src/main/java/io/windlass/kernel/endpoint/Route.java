package io.windlass.kernel.endpoint;

import java.util.List;
import java.util.OptionalInt;

/**
 * Which partition a command or a question goes to.
 *
 * @param target how the partition is found
 * @param tenant the tenant of the ids
 * @param ids the ids it touches, the deciding one first; all must live in the same partition
 * @param shift the number of partitions by which it goes on from theirs, in a circle
 */
public record Route(Target target, int tenant, List<String> ids, int shift) {
    public Route(Target target, int tenant, List<String> ids) {
        this(target, tenant, ids, 0);
    }

    /** Routes to the partition that comes {@code count} places after that of the ids. */
    public Route shifted(int count) {
        return new Route(target, tenant, ids, count);
    }

    /** The way to find a partition. */
    public enum Target {
        /** By the slot of the ids. */
        IDS,
        /** The lowest partition of the group, which decides changes to shared tables. */
        LOWEST,
        /** Every partition of the group, lowest first: a change of a shared table. */
        SHARED,
        /** The partition whose index is the shift. Only plans use it, and pass admission control by. */
        INDEX,
        /** As {@link #IDS}, but a founding or split in format 5 also parts ids with the same text before a colon. */
        WHOLE_IDS
    }

    /** Routes to the partition at {@code index} of the group. */
    public static Route at(int index) {
        return new Route(Target.INDEX, 0, List.of(), index);
    }

    /** Routes to the partition of {@code ids}. */
    public static Route of(int tenant, String... ids) {
        return new Route(Target.IDS, tenant, List.of(ids));
    }

    /** Routes to the partition of ids whose colons ask for no affinity. */
    public static Route whole(int tenant, String... ids) {
        return new Route(Target.WHOLE_IDS, tenant, List.of(ids));
    }

    /** Routes to the group's lowest partition. */
    public static Route lowest(int tenant) {
        return new Route(Target.LOWEST, tenant, List.of());
    }

    /** Routes to every partition of the group. */
    public static Route shared(int tenant) {
        return new Route(Target.SHARED, tenant, List.of());
    }

    /** Whether every partition of the group gets the command. */
    public boolean isShared() {
        return target == Target.SHARED;
    }

    /**
     * The zero-based partition index in a group of {@code partitions}; empty if the ids span
     * several.
     */
    public OptionalInt partition(int partitions) {
        return partition(partitions, 0);
    }

    /**
     * The same for a route that may have {@link Target#WHOLE_IDS}.
     *
     * @param wholeFrom the number of partitions before the group's first split in format 5; 0 without one, and 1 if
     *     the group was founded in that format
     */
    public OptionalInt partition(int partitions, int wholeFrom) {
        if (partitions == 1 || (target != Target.IDS && target != Target.WHOLE_IDS)) {
            return OptionalInt.of(target == Target.INDEX ? shift : 0);
        }
        int first = index(0, partitions, wholeFrom);
        for (int i = 1; i < ids.size(); i++) {
            if (index(i, partitions, wholeFrom) != first) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(shift == 0 ? first : Math.floorMod((long) first + shift, partitions));
    }

    /** Routes to the partition of the deciding id alone. */
    public Route deciding() {
        return of(tenant, ids.get(0));
    }

    /** The last of the ids. */
    String lastId() {
        return ids.get(ids.size() - 1);
    }

    /** The text before the colon chooses the ancestor that has stored the id, and the whole id its descendant. */
    private int index(int id, int partitions, int wholeFrom) {
        int byPrefix = Slots.partitionIndex(Slots.of(tenant, ids.get(id)), partitions);
        if (target == Target.IDS || wholeFrom == 0 || partitions <= wholeFrom) {
            return byPrefix;
        }
        int descendants = partitions / wholeFrom;
        int byWhole = Slots.partitionIndex(Slots.of(tenant, ids.get(id).replace(':', ';')), partitions);
        return byPrefix - byPrefix % descendants + byWhole % descendants;
    }
}
