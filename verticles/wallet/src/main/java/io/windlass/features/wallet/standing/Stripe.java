package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Marks an account of this partition as a stripe. The stripe in the partition of the account's id
 * is the home stripe: it has the metadata and the holds, and decides the state of all stripes.
 *
 * @param name of the account
 * @param homeHandle the handle of the home stripe
 * @param first the number of the group's lowest partition
 * @param partitions how many partitions the group has
 * @param revision counts the messages of the home stripe that this one has applied
 */
public record Stripe(Id128 name, long homeHandle, int first, int partitions, long revision) {
    public static final RecordTable<Id128, Stripe> ROWS = RecordTable.of("stripes", Id128.class, Stripe.class);

    public Stripe next() {
        return new Stripe(name, homeHandle, first, partitions, revision + 1);
    }

    /** The number of the home stripe's partition. */
    public int home() {
        return first + Slots.partitionIndex((int) (homeHandle >>> AccountProfile.SLOT_SHIFT), partitions);
    }

    /** The numbers of all other partitions. */
    public List<Integer> others() {
        return IntStream.range(first, first + partitions)
                .filter(one -> one != home())
                .boxed()
                .toList();
    }

    /** The number of the partition of an id. */
    public int partitionOf(int tenant, String id) {
        return first + Slots.partitionIndex(Slots.of(tenant, id), partitions);
    }

    /** The route to the partition with a number. */
    public Route routeTo(int tenant, int partition) {
        return Route.of(tenant, Slots.idIn(tenant, partition - first, partitions));
    }

    /** Whether the account's home is neither {@code partition} nor a descendant of it. */
    public boolean isAway(int partition) {
        return !Lineage.descends(home(), partition);
    }
}
