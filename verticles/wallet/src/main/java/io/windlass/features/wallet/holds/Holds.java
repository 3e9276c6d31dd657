package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Heritage;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.HearBranch;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The open holds of a partition. An ended hold leaves a decided id that points to its last event
 * and uses {@link Hold.Id#scope} as both scope and id.
 */
public final class Holds {
    static final StoredCodes<Hold.Status> STATUS = StoredCodes.of(Hold.Status.class);

    private final Wallets wallets;
    private final HeldSums sums = new HeldSums();
    private final Records<Hold.Id, HoldRemark> remarks;
    private final Records<Hold.Id, Hold> open;
    private final SortedRecords<Hold> byExpiry;
    private final SortedRecords<Hold> byAccount;
    private final Records<Hold.Id, HoldClaim> claims;
    private final SortedRecords<HoldClaim> claimsByAccount;
    private final Records<OpenGroup.Id, TriedHold> tried;
    private final Records<OpenGroup.Id, OpenHoldGroup> holdGroups;
    private final Records<GroupPart.Id, GroupPart> parts;

    public Holds(Wallets wallets, TableSource source) {
        this.wallets = wallets;
        this.open = Hold.ROWS.in(source);
        this.byExpiry = open.sortedBy(Hold::expiresAtNanos);
        this.byAccount = open.sortedBy(hold -> hold.id().order());
        open.follow(sums);
        this.remarks = HoldRemark.ROWS.in(source);
        this.claims = HoldClaim.ROWS.in(source);
        this.claimsByAccount = claims.sortedBy(claim -> claim.id().order());
        this.tried = TriedHold.ROWS.in(source);
        this.holdGroups = OpenHoldGroup.ROWS.in(source);
        this.parts = GroupPart.ROWS.in(source);
    }

    public static Holds of(Wallets state) {
        return state.part(Holds.class);
    }

    public Optional<Hold> find(Hold.Id id) {
        return open.find(id);
    }

    /** The claim of an unfinished group to a hold, which {@link #find} does not return then. */
    public Optional<HoldClaim> claimOf(Hold.Id id) {
        return claims.find(id);
    }

    /** Claims an open hold. */
    void claim(Hold.Id id) {
        claims.put(new HoldClaim(id, open.find(id).orElseThrow(), 0));
        open.remove(id);
    }

    /** Claims the id of a hold that a group wants to place. */
    void claimNew(Hold hold, Moment moment) {
        claims.put(new HoldClaim(hold.id(), hold, moment.sequence()));
    }

    /** Undoes {@link #claim} or {@link #claimNew}. */
    void unclaim(Hold.Id id) {
        HoldClaim claim = claims.find(id).orElseThrow();
        claims.remove(id);
        if (!claim.isNew()) {
            open.put(claim.hold());
        }
    }

    /** The reason why {@link #find} does not return a hold. */
    WalletRejection absence(Hold.Id id) {
        if (isBusy(id)) {
            return WalletRejection.HOLD_IN_USE;
        }
        return end(id).map(end -> ended(status(end))).orElse(WalletRejection.HOLD_NOT_FOUND);
    }

    /** The refusal of a request to a hold that has ended as {@code status}. */
    static WalletRejection ended(Hold.Status status) {
        return switch (status) {
            case CAPTURED -> WalletRejection.HOLD_ALREADY_CAPTURED;
            case VOIDED -> WalletRejection.HOLD_ALREADY_VOIDED;
            case EXPIRED -> WalletRejection.HOLD_EXPIRED;
            default -> WalletRejection.HOLD_NOT_FOUND;
        };
    }

    /** The end of a hold: its event and its state. */
    public Optional<DecidedId> end(Hold.Id id) {
        Id128 scope = id.scope();
        return wallets.decided(scope, scope);
    }

    /** The state of a hold that has ended. */
    private static Hold.Status status(DecidedId end) {
        return STATUS.get((int) end.bodyHash());
    }

    /** Prefetches the end of a hold; required before looking it up. */
    public long needEnd(Hold.Id id) {
        Id128 scope = id.scope();
        return wallets.needId(scope, scope);
    }

    /** Returns up to {@code limit} expired holds, oldest first. Reads committed rows only. */
    public List<Hold> over(Deadlines deadlines, int limit) {
        return byExpiry.due(deadlines, limit);
    }

    /**
     * Returns up to {@code limit} open holds whose {@link Hold.Id#order} lies between two bounds,
     * in that order. Reads committed rows only.
     */
    public List<Hold> between(long from, long to, int limit) {
        return byAccount.between(from, to, limit);
    }

    /**
     * Returns up to {@code limit} committed holds of some payers that are still open. A decision has no index, so it
     * reads all.
     */
    public List<Hold> scan(Set<Id128> payers, int limit) {
        List<Hold> found = new ArrayList<>();
        if (!payers.isEmpty()) {
            open.forEach(hold -> {
                if (found.size() < limit && payers.contains(hold.id().account())) {
                    open.find(hold.id()).ifPresent(found::add);
                }
            });
        }
        return found;
    }

    /** The open holds that unfinished groups have claimed. Reads committed rows only. */
    public List<Hold> claimed(long from, long to) {
        return claimsByAccount.between(from, to, Integer.MAX_VALUE).stream()
                .filter(claim -> !claim.isNew())
                .map(HoldClaim::hold)
                .toList();
    }

    /**
     * Sends the captured and released amounts to the receiver's partition, if it is another one.
     */
    void tell(Hold hold, long paid, long released, List<Share> credits, Moment moment) {
        if (!hold.isAcross()) {
            return;
        }
        OpenGroup.Id id = hold.id().group();
        Hold.Terms terms = hold.terms();
        long weight = TransitChecksums.weight(id.account(), Wallets.name(terms.tenant(), terms.to()));
        wallets.crossings().book(hold.partition(), terms.tenant(), terms.currency(), paid, weight, moment);
        wallets.channels()
                .send(
                        moment,
                        ChannelAddress.of(hold.partition(), Crossings.SYSTEM),
                        to -> new PayBranch(to, id, terms.tenant(), paid, released, credits));
    }

    /**
     * Stores {@code hold} if an amount remains, or else ends it with the status {@code otherwise}.
     */
    void put(Hold hold, Hold.Status otherwise, Moment moment) {
        if (hold.remaining() > 0) {
            open.put(hold);
            return;
        }
        if (open.contains(hold.id())) {
            open.remove(hold.id());
        }
        remarks.removeIfPresent(hold.id());
        Id128 scope = hold.id().scope();
        wallets.decide(new DecidedId(scope, scope, moment.sequence(), otherwise.code()));
    }

    /** A hold for an account in another partition, which has not answered. */
    Optional<TriedHold> tried(OpenGroup.Id id) {
        return tried.count() == 0 ? Optional.empty() : tried.find(id);
    }

    void keep(TriedHold hold) {
        tried.put(hold);
    }

    void endTried(OpenGroup.Id id) {
        tried.remove(id);
    }

    /** A group with hold legs that is coordinated here and has not ended. */
    public Optional<OpenHoldGroup> holdGroup(OpenGroup.Id id) {
        return holdGroups.find(id);
    }

    void keep(OpenHoldGroup group) {
        holdGroups.put(group);
    }

    void end(OpenHoldGroup group) {
        holdGroups.remove(group.id());
    }

    /** A part of a group with hold legs that was tried here and has not ended. */
    Optional<GroupPart> part(GroupPart.Id id) {
        return parts.find(id);
    }

    void keep(GroupPart part) {
        parts.put(part);
    }

    void end(GroupPart part) {
        parts.remove(part.id());
    }

    /** Decides on the reply of a receiver's partition, if a hold waits for it. */
    public Optional<WalletEvent> answered(HearBranch reply) {
        return tried(reply.id()).map(hold -> HoldAnswered.of(wallets, reply, hold));
    }

    /**
     * The sequence at which an undecided hold, or a group with hold legs, has taken this id, or 0.
     */
    public long begun(Id128 source, Id128 id) {
        if (!hasBegunAny()) {
            return 0;
        }
        OpenGroup.Id group = new OpenGroup.Id(source, id);
        return tried(group)
                .map(TriedHold::begunAt)
                .or(() -> holdGroup(group).map(one -> one.begun().sequence()))
                .or(() -> claims.find(new Hold.Id(source, id)).map(HoldClaim::begunAt))
                .orElse(0L);
    }

    public boolean hasBegunAny() {
        return tried.count() + holdGroups.count() + claims.count() > 0;
    }

    public boolean hasParts() {
        return parts.count() > 0;
    }

    boolean isBusy(Hold.Id id) {
        return claims.contains(id) || tried(id.group()).isPresent();
    }

    /** The sum of the open holds of an account. Reads committed rows only. */
    public long heldBy(Id128 account) {
        return sums.of(account);
    }

    /** The description and metadata of a hold that has not ended. */
    Optional<Remark> remark(Hold.Id id) {
        return remarks.find(id).map(HoldRemark::remark);
    }

    void describe(Hold hold, Optional<Remark> remark) {
        remark.ifPresent(
                one -> remarks.put(new HoldRemark(hold.id(), hold.terms().tenant(), one)));
    }

    /** A condition that holds once the receiver has what a hold has paid so far. */
    BooleanSupplier delivery(Hold hold) {
        return hold.isAcross()
                ? wallets.channels().delivery(ChannelAddress.of(hold.partition(), Crossings.SYSTEM))
                : () -> true;
    }

    /** The unfinished groups that are coordinated here. Reads committed rows only. */
    public Stream<HoldGroup> openGroups() {
        return IntStream.range(0, (int) holdGroups.count())
                .mapToObj(row -> holdGroups.at(row).group());
    }

    /** The holds whose groups wait for a further hold. Reads committed rows only. */
    public Set<Hold.Id> ofWaitingGroups() {
        return IntStream.range(0, (int) holdGroups.count())
                .mapToObj(holdGroups::at)
                .flatMap(OpenHoldGroup::claimsWhileWaiting)
                .collect(Collectors.toSet());
    }

    /** Keeps the holds of this child's payers, and the receiver's side of those whose payer is now in the sibling. */
    public void divide(Fork fork) {
        int here = fork.partition();
        for (int row = (int) open.count() - 1; row >= 0; row--) {
            Hold hold = open.at(row);
            Hold.Terms terms = hold.terms();
            String from = wallets.prefixes.routed(terms.tenant(), terms.from());
            String to = wallets.prefixes.routed(terms.tenant(), terms.to());
            int payer = fork.partitionOf(terms.tenant(), from);
            int before = hold.isAcross() ? hold.partition() : Lineage.parent(here);
            int receiver = hold.hasReceiver() ? Heritage.keeper(fork, before, Slots.of(terms.tenant(), to)) : payer;
            if (payer == here) {
                open.put(hold.in(receiver == here ? Leg.HERE : receiver));
                continue;
            }
            open.remove(hold.id());
            remarks.removeIfPresent(hold.id());
            if (receiver == here) {
                Transfer rest = Transfer.of(
                        terms.holdId(), terms.tenant(), terms.from(), terms.to(), hold.remaining(), terms.currency());
                TccGroups.of(wallets).expect(hold.id().group(), Share.taken(0, rest, Leg.HERE));
            }
        }
    }
}
