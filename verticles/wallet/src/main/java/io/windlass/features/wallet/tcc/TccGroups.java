package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The open groups that this partition coordinates, and its branches of those that others do. */
public final class TccGroups {
    private final Records<OpenGroup.Id, OpenGroup> groups;
    private final Records<OpenGroup.Id, Branch> branches;
    private final Function<HearBranch, Optional<WalletEvent>> otherReplies;

    /** Creates the state; {@code otherReplies} decides on the reply of a branch without a group. */
    public TccGroups(TableSource source, Function<HearBranch, Optional<WalletEvent>> otherReplies) {
        this.groups = OpenGroup.ROWS.in(source);
        this.branches = Branch.ROWS.in(source);
        this.otherReplies = otherReplies;
    }

    public static TccGroups of(Wallets state) {
        return state.part(TccGroups.class);
    }

    /** The sequence at which an open group has taken this id, or 0. */
    public long begun(Id128 source, Id128 id) {
        return !hasBegunAny()
                ? 0
                : group(new OpenGroup.Id(source, id)).map(OpenGroup::begunAt).orElse(0L);
    }

    /** The groups that are decided, and wait for their participants. Committed rows only. */
    public List<OpenGroup> confirmed() {
        return IntStream.range(0, (int) groups.count())
                .mapToObj(groups::at)
                .filter(OpenGroup::isConfirmed)
                .toList();
    }

    public boolean hasBegunAny() {
        return groups.count() > 0;
    }

    /** The event for a reply that belongs to no group here; empty if nothing waits for it. */
    Optional<WalletEvent> otherReply(HearBranch reply) {
        return otherReplies.apply(reply);
    }

    /** A group that is coordinated here and has not ended. */
    public Optional<OpenGroup> group(OpenGroup.Id id) {
        return groups.find(id);
    }

    void keep(OpenGroup group) {
        groups.put(group);
    }

    void end(OpenGroup.Id id) {
        groups.remove(id);
    }

    /** The branch of a group here: reserved, or cancelled before it was tried. */
    public Optional<Branch> branch(OpenGroup.Id id) {
        return branches.find(id);
    }

    public void keep(Branch branch) {
        branches.put(branch);
    }

    /** Keeps what a hold of another partition still brings. */
    public void expect(OpenGroup.Id hold, Share rest) {
        if (rest.amount() == 0) {
            forget(hold);
        } else {
            keep(new Branch(hold, List.of(rest), false));
        }
    }

    public void forget(OpenGroup.Id id) {
        if (branches.contains(id)) {
            branches.remove(id);
        }
    }

    /** Forgets that a branch was cancelled before it was tried, if it was. */
    void forgetCancelled(OpenGroup.Id id) {
        branch(id).filter(Branch::isCancelled).ifPresent(branch -> forget(id));
    }

    public boolean hasBranches() {
        return branches.count() > 0;
    }

    /** Whether an open group or a branch has the account. Reads committed rows only. */
    public boolean involves(Id128 account) {
        return IntStream.range(0, (int) groups.count())
                        .anyMatch(row -> groups.at(row).group().names(account))
                || IntStream.range(0, (int) branches.count())
                        .mapToObj(branches::at)
                        .flatMap(branch -> branch.shares().stream())
                        .anyMatch(share -> share.account().equals(account));
    }
}
