package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Branch;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Set;

/**
 * The legs of a {@link HoldGroup} that one partition tries in one round. The row exists from a
 * successful try until its confirm or cancel.
 *
 * @param group the key of the coordinator's row
 * @param tenant the owning tenant
 * @param groupId the client-chosen id, for statements
 * @param triedNanos the time of the try, from which new holds count their lifetime; 0 before it
 */
public record GroupPart(Id id, OpenGroup.Id group, int tenant, CommandId groupId, List<HoldLeg> legs, long triedNanos) {
    public static final RecordTable<Id, GroupPart> ROWS = RecordTable.of("group-parts", Id.class, GroupPart.class);

    /**
     * Identifies a part. The id of a group would not do: a striped payer can use it once in each
     * partition.
     *
     * @param coordinator the partition of the group's first event
     * @param begunAt the sequence of that event
     * @param partition the partition that tries the part
     * @param isReceiving whether it has the receivers' sides of legs whose payers are elsewhere
     */
    public record Id(int coordinator, long begunAt, int partition, boolean isReceiving) {}

    /** Returns a copy that was tried at {@code moment}. */
    GroupPart at(Moment moment) {
        return new GroupPart(id, group, tenant, groupId, legs, moment.timeNanos());
    }

    /** The time of the try. */
    Moment tried() {
        return new Moment(id.partition, 0, triedNanos);
    }

    /**
     * The receiver's rows of the new holds. They exist from the try on, because a capture can reach
     * the receiver before the coordinator's confirm does.
     */
    List<Branch> branches() {
        return legs.stream()
                .filter(leg -> id.isReceiving && leg.op() == HoldLeg.Op.HOLD)
                .map(leg -> leg.transfer(leg.terms().holdId(), tenant))
                .map(order -> new Branch(OpenGroup.Id.of(order), List.of(Share.taken(0, order, Leg.HERE)), false))
                .toList();
    }

    /** The holds that the try has claimed. */
    List<Hold.Id> claims() {
        return legs.stream()
                .filter(leg -> !id.isReceiving && leg.op() != HoldLeg.Op.TRANSFER && !leg.funds(id.partition))
                .map(leg -> leg.holdKey(tenant))
                .distinct()
                .toList();
    }

    /** Whether another request is changing a hold that the try would claim, or still has the branch of a new one. */
    public boolean needsBusyHold(Wallets state) {
        return claims().stream().anyMatch(Holds.of(state)::isBusy)
                || branches().stream()
                        .anyMatch(one -> TccGroups.of(state)
                                .branch(one.id())
                                .filter(other -> !other.isCancelled())
                                .isPresent());
    }

    /**
     * Whether its wait might close a circle of groups. Each circle has a try from a higher partition to a lower one.
     *
     * @param stuck see {@link Holds#ofWaitingGroups}
     */
    public boolean mustGiveWay(Set<Hold.Id> stuck) {
        return id.coordinator > id.partition && claims().stream().anyMatch(stuck::contains);
    }

    /** Whether {@code other} would keep one of its holds while it waits for payers in other partitions. */
    public boolean competesWith(HoldGroup other) {
        return !other.otherPayers().isEmpty()
                && other.legs().stream().map(leg -> leg.holdKey(other.tenant())).anyMatch(claims()::contains);
    }
}
