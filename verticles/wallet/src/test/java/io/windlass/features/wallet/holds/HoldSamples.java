package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.AccountChange;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.accounts.StripingEvent;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedRefused;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.EndBranch;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupHeard;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.GroupWithdrawn;
import io.windlass.features.wallet.tcc.HearBranch;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One event of each kind that holds, notes and groups have, for the files of their bytes. */
public final class HoldSamples {
    private HoldSamples() {}

    public static Map<String, Event<Wallets>> all() {
        Transfer order = Transfer.of(CommandId.of("h-1"), 7, "alice", "bob", 0x31, 0x99);
        PlaceHold place = new PlaceHold(order, 60);
        Hold hold = Hold.of(order, 60, new Moment(1, 2, 3)).less(0x11, 0x12);
        HoldCommand.Target target = new HoldCommand.Target(7, "alice", order.id());
        CommandId id = CommandId.of("c-1");
        HoldCommand.CaptureHold capture =
                new HoldCommand.CaptureHold(target, id, "bob", "0.17", true, false, Note.NONE);
        Posting from = new Posting(0x33, 0x34, 0x35, 0x36, 0x37, 0, Skips.NONE);
        Posting to = new Posting(0x43, 0x44, 0x45, 0x46, 0x47, 1, new Skips(0x40, 0, 0));
        Release release = new Release(hold, from, Optional.of(to), Optional.empty());
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("HoldPlaced", new HoldEvent.HoldPlaced(place, from, Optional.of(to)));
        samples.put(
                "HoldRefused", new HoldEvent.HoldRefused(place, new Denial(WalletRejection.INSUFFICIENT_FUNDS, 0x30)));
        samples.put(
                "HoldCaptured-remark",
                new HoldEvent.HoldCaptured(
                        capture, hold, 0x11, 0x12, from, Optional.of(to), Remark.of("rent", Metadata.NONE)));
        samples.put(
                "HoldCaptured",
                new HoldEvent.HoldCaptured(capture, hold, 0x11, 0x12, from, Optional.of(to), Optional.empty()));
        samples.put(
                "CaptureRefused",
                new HoldEvent.CaptureRefused(capture, hold, new Denial(WalletRejection.CAPTURE_EXCEEDS_HOLD, 0)));
        samples.put("HoldVoided", new HoldEvent.HoldVoided(new HoldCommand.VoidHold(target, id), release));
        samples.put("HoldExpired", new HoldEvent.HoldExpired(new ExpireHold(hold.id()), release));
        samples.putAll(noted(order, from, to));
        samples.putAll(groups(order, from, to));
        samples.putAll(stripes());
        samples.putAll(holdGroups(order, hold, capture, from));
        return samples;
    }

    private static Map<String, Event<Wallets>> noted(Transfer plain, Posting from, Posting to) {
        Metadata metadata = new Metadata(new TreeMap<>(Map.of("team", "red")));
        Note.Original original = new Note.Original(CommandId.of("t-1"), 0x71, true);
        Transfer noted = plain.with(new Note("rent", metadata, Optional.of(original)));
        Balances after = new Balances(AccountState.OPEN, 0x11, 0x12, 0x13, 0x14, 5);
        AccountChange change = new AccountChange(0x21, 0x22, 0x23, after, Skips.NONE);
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("TransferNoted", new TransferNoted(new NotedTransfer(noted), from, to));
        samples.put(
                "NotedRefused",
                new NotedRefused(new NotedTransfer(noted), new Denial(WalletRejection.REVERSAL_EXCEEDS_ORIGINAL, 0)));
        samples.put("MetadataSet", new AccountEvent.MetadataSet(change, metadata));
        return samples;
    }

    private static Map<String, Event<Wallets>> groups(Transfer leg, Posting from, Posting to) {
        GroupTransfer group = new GroupTransfer(List.of(new Leg(leg, 0, 3), new Leg(leg, 3, 0)), true, false);
        FailedLeg failure = new FailedLeg(1, new Denial(WalletRejection.SOURCE_FROZEN, 0));
        OpenGroup open = OpenGroup.of(group, new Moment(1, 2, 3));
        OpenGroup.Step step = new OpenGroup.Step(OpenGroup.Kind.TRIED, 3, 0x61, 0x62);
        Arrival arrival = new Arrival(0x301, 0x42);
        HearBranch hear = new HearBranch(arrival, open.id(), step, Optional.of(failure), 0x63);
        List<Share> shares = Share.of(group.legs(), 3);
        List<Posting> postings = List.of(from, to);
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("GroupMoved", new GroupEvent.GroupMoved(group, postings));
        samples.put("GroupRefused", new GroupEvent.GroupRefused(group, failure));
        samples.put("GroupBegun", new GroupEvent.GroupBegun(group, postings));
        samples.put("GroupHeard", new GroupHeard(hear, true, shares, postings));
        samples.put("GroupWithdrawn", new GroupWithdrawn(hear, open.heard(hear), postings));
        samples.put("GroupEnded", new GroupEvent.GroupEnded(hear, open.heard(hear), postings));
        samples.put(
                "BranchTried",
                new BranchTried(new TryBranch(arrival, open.id(), 7, shares), Optional.of(failure), postings));
        HoldAcross across = new HoldAcross(new PlaceHold(leg, 60), 3, true);
        samples.put("HoldTried", new HoldTried(across, Optional.empty(), List.of(from)));
        samples.put("HoldAnswered", new HoldAnswered(hear, across, List.of(from), 0x64));
        samples.put(
                "BranchPaid", new BranchPaid(new PayBranch(arrival, open.id(), 7, 5, 6, List.of()), shares.get(0), to));
        samples.put("BranchEnded", new BranchEnded(new EndBranch(arrival, open.id(), 7, true), shares, postings));
        return samples;
    }

    private static Map<String, Event<Wallets>> holdGroups(
            Transfer order, Hold hold, HoldCommand.CaptureHold capture, Posting from) {
        CaptureAcross across = new CaptureAcross(capture, 1, 3);
        HoldGroup group = across.group();
        List<Owed> owed = List.of(new Owed(1, 0x51, 0x99));
        LegsReserved reserved = new LegsReserved(List.of(from), List.of(hold), List.of(hold.id()), owed);
        LegsApplied applied = new LegsApplied(
                List.of(from),
                List.of(Share.given(1, order, 3)),
                List.of(new LegsApplied.HoldChange(hold, Hold.Status.HELD, true, 5, 6, Optional.empty())));
        FailedLeg failure = new FailedLeg(1, new Denial(WalletRejection.HOLD_EXPIRED, 0));
        Arrival arrival = new Arrival(0x301, 0x42);
        GroupPart.Id id = new GroupPart.Id(1, 2, 3, true);
        GroupPart part = new GroupPart(id, across.id(), 7, group.id(), group.legs(), 0x65);
        OpenGroup.Step step = new OpenGroup.Step(OpenGroup.Kind.TRIED, 3, 0x61, 0x62);
        HearPart hear = new HearPart(arrival, across.id(), id, step, Optional.of(failure), owed, 0x63);
        Optional<OpenHoldGroup.Capture> single =
                Optional.of(new OpenHoldGroup.Capture(OpenHoldGroup.Wish.of(capture), 0x71, 0x72, 0x73));
        OpenHoldGroup open = OpenHoldGroup.of(across.id(), group, order, single, owed, new Moment(1, 2, 3))
                .heard(hear);
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("HoldGroupMoved", new HoldGroupEvent.HoldGroupMoved(group, applied));
        samples.put("HoldGroupRefused", new HoldGroupEvent.HoldGroupRefused(group, failure));
        samples.put("HoldGroupBegun", new HoldGroupEvent.HoldGroupBegun(group, order, reserved));
        samples.put("HoldGroupWithdrawn", new HoldGroupWithdrawn(hear, open));
        samples.put("HoldGroupEnded", new HoldGroupEvent.HoldGroupEnded(hear, open));
        samples.put("PartTried", new PartTried(new TryPart(arrival, part), Optional.of(failure), reserved));
        samples.put("PartEnded", new PartEnded(new EndPart(arrival, id, true), applied));
        samples.put("PartHeard", new PartHeard(hear));
        samples.put("CaptureBegun", new CaptureEvent.CaptureBegun(across, order, 0x71, reserved));
        samples.put("CaptureEnded", new CaptureEvent.CaptureEnded(hear, open));
        return samples;
    }

    private static Map<String, Event<Wallets>> stripes() {
        OpenAccount opening = new OpenAccount(7, "bank", 0x99, AccountKind.EXTERNAL, 0, Metadata.NONE);
        Stripe stripe = new Stripe(Wallets.name(7, "bank"), 0x33, 1, 4, 0x34);
        Arrival arrival = new Arrival(0x301, 0x42);
        Balances balances = new Balances(AccountState.OPEN, 0, 0x12, 0x13, 0x14, 5);
        return Map.of(
                "AccountStriped",
                new StripingEvent.AccountStriped(new StripingCommand.OpenStriped(opening, 1, 4)),
                "StripesOrdered",
                new StripingEvent.StripesOrdered(0x33, AccountState.FROZEN, true),
                "StripeSynced",
                new StripingEvent.StripeSynced(
                        new StripingCommand.SyncStripe(arrival, stripe, opening, AccountState.FROZEN, true), 0x35),
                "StripeReported",
                new StripingEvent.StripeReported(new StripingCommand.ReportStripe(arrival, stripe.name(), balances)));
    }

    /** The events whose layouts format 3 has extended. */
    public static Map<String, Event<Wallets>> withDetails() {
        CommandId id = CommandId.of("c-1");
        Note note = new Note(
                        "tea",
                        Metadata.NONE,
                        Optional.of(new Note.Original(id, 0x31, true, Optional.of(new Id128(1, 2)))))
                .dated(Optional.of(LocalDate.of(2026, 1, 31)))
                .paidBy("h-1");
        Transfer paid = Transfer.of(id, 7, "alice", "bob", 0x32, 0x33);
        Share share = Share.taken(3, paid, 4).with(note);
        HoldLeg leg = new HoldLeg(
                        1,
                        HoldLeg.Op.CAPTURE,
                        new HoldLeg.Side("alice", 1),
                        new HoldLeg.Side("", 1),
                        0,
                        0,
                        new HoldLeg.Terms(id, 0, "", true))
                .with(note)
                .with(new HoldLeg.Funding(new HoldLeg.Side("bob", 2), 0x34, 0x35, true));
        Denial denial = new Denial(WalletRejection.HOLD_IN_USE, 0);
        return Map.of(
                "BranchPaid-details",
                        new BranchPaid(
                                new PayBranch(new Arrival(8, 9), OpenGroup.Id.of(paid), 7, 5, 6, List.of(share)),
                                share.with(Note.NONE),
                                new Posting(1, 2, 3, 4, 5, 0, Skips.NONE)),
                "HoldGroupRefused-details",
                        new HoldGroupEvent.HoldGroupRefused(
                                new HoldGroup(id, 7, List.of(leg), true), new FailedLeg(1, denial)),
                "CaptureRefused-details",
                        new HoldEvent.CaptureRefused(
                                new HoldCommand.CaptureHold(
                                        new HoldCommand.Target(7, "alice", id), id, "bob", "1", false, true, note),
                                Hold.of(paid, 0, new Moment(1, 1, 1)),
                                denial));
    }
}
