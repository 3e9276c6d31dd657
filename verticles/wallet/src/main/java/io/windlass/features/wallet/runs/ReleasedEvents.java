package io.windlass.features.wallet.runs;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.CreditTransfer;
import io.windlass.features.wallet.legacy.EndTransfer;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.legacy.TransferReserved;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.EndBranch;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.HearBranch;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The events that format 2 logs for the steps of a transfer. Clients know these, so readers of the
 * log get them; they are never applied.
 */
final class ReleasedEvents {
    private ReleasedEvents() {}

    static Event<Wallets> of(SourceStepped event) {
        Transfer transfer = event.voucher().transfer();
        int other = event.link().other();
        return switch (event.kind()) {
            case RESERVED ->
                new TransferReserved(
                        new TransferAcross(transfer, other, true),
                        touched(event.account().orElseThrow()));
            case SETTLED -> settled(event, transfer);
            default -> ofTcc(event, GroupTransfer.single(transfer, other, true));
        };
    }

    private static TransferEnded settled(SourceStepped event, Transfer transfer) {
        Mark begun = event.marks().get(0);
        Mark verdict = event.verdict();
        int other = event.link().other();
        EndTransfer end = new EndTransfer(
                arrival(other, verdict.sequence()),
                transfer.from().name(),
                transfer.id().value(),
                WalletRejection.ofLoggedOrNone(event.code()),
                verdict.balance(),
                verdict.sequence(),
                verdict.timeNanos());
        return new TransferEnded(
                end,
                transfer,
                other,
                begun.sequence(),
                begun.timeNanos(),
                touched(event.account().orElseThrow()));
    }

    private static Event<Wallets> ofTcc(SourceStepped event, GroupTransfer group) {
        List<Posting> postings = event.account().stream().toList();
        if (event.isBeginning()) {
            return new GroupEvent.GroupBegun(group, postings);
        }
        if (event.kind() == SourceStepped.Kind.DECIDED) {
            HearBranch tried = heard(group, OpenGroup.Kind.TRIED, event.verdict(), 0);
            return new GroupHeard(tried, true, dated(Share.of(group.legs(), Leg.HERE), group.first()), postings);
        }
        List<Mark> marks = event.marks();
        Moment begun = marks.get(0).in(event.link().here());
        boolean isCancelled = event.kind() == SourceStepped.Kind.CANCELLED;
        HearBranch last = heard(
                group, isCancelled ? OpenGroup.Kind.REFUSED : OpenGroup.Kind.CONFIRMED, event.verdict(), event.code());
        OpenGroup before = isCancelled ? OpenGroup.of(group, begun) : decided(group, begun, marks.get(1), marks.get(2));
        return new GroupEvent.GroupEnded(last, before.heard(last), postings);
    }

    /** The coordinator's state behind its decision. */
    static OpenGroup decided(GroupTransfer group, Moment begun, Mark tried, Mark decided) {
        return OpenGroup.of(group, begun)
                .heard(heard(group, OpenGroup.Kind.TRIED, tried, 0))
                .confirmed(decided.balance(), decided.in(begun.partition()));
    }

    private static HearBranch heard(GroupTransfer group, OpenGroup.Kind kind, Mark verdict, int code) {
        int other = group.legs().get(0).to();
        return new HearBranch(
                arrival(other, verdict.sequence()),
                OpenGroup.Id.of(group.first()),
                OpenGroup.Step.of(kind, verdict.in(other)),
                failure(code),
                kind == OpenGroup.Kind.CONFIRMED ? verdict.balance() : 0);
    }

    static Event<Wallets> of(DestinationStepped event) {
        Transfer transfer = event.voucher().transfer();
        Arrival arrival = arrival(event.link().other(), event.answered());
        if (event.demand() == Demand.CREDIT) {
            return new CreditDecided(
                    new CreditTransfer(arrival, transfer),
                    WalletRejection.ofLoggedOrNone(event.code()),
                    event.account().map(ReleasedEvents::touched));
        }
        int here = event.link().here();
        List<Share> shares = Share.of(List.of(new Leg(transfer, Leg.HERE, here)), here);
        List<Posting> postings = event.account().stream().toList();
        OpenGroup.Id id = OpenGroup.Id.of(transfer);
        return event.demand() == Demand.TRY
                ? new BranchTried(
                        new TryBranch(arrival, id, transfer.tenant(), shares), failure(event.code()), postings)
                : new BranchEnded(
                        new EndBranch(arrival, id, transfer.tenant(), true), dated(shares, transfer), postings);
    }

    /** A share keeps no note without details, so it would lose a value date in the metadata. */
    private static List<Share> dated(List<Share> shares, Transfer transfer) {
        Optional<LocalDate> day = transfer.note().valueDate();
        return day.isEmpty() ? shares : Share.noted(shares, transfer.note().dated(day));
    }

    /** A step has no number in a channel; its sequence stands for one. */
    private static Arrival arrival(int partition, long sequence) {
        return new Arrival(ChannelAddress.of(partition, Crossings.SYSTEM), sequence);
    }

    private static Optional<FailedLeg> failure(int code) {
        return WalletRejection.ofLoggedOrNone(code).map(why -> new FailedLeg(0, new Denial(why, 0)));
    }

    private static Touched touched(Posting account) {
        return new Touched(
                account.handle(),
                account.posted(),
                account.held(),
                account.previous(),
                account.levels(),
                account.skips());
    }
}
