package io.windlass.features.wallet;

import io.windlass.base.wire.Source;
import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.accounts.ChooseStripes;
import io.windlass.features.wallet.accounts.CurrencyCommand;
import io.windlass.features.wallet.accounts.Iso4217;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.accounts.PrefixEvent;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.api.WalletEndpoints;
import io.windlass.features.wallet.api.WalletGlossary;
import io.windlass.features.wallet.history.EventTypes;
import io.windlass.features.wallet.history.TrialBalance;
import io.windlass.features.wallet.history.ValueDateIndex;
import io.windlass.features.wallet.holds.CaptureAcross;
import io.windlass.features.wallet.holds.EndPart;
import io.windlass.features.wallet.holds.ExpireHold;
import io.windlass.features.wallet.holds.HearPart;
import io.windlass.features.wallet.holds.HoldAcross;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.holds.PayBranch;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.holds.TryPart;
import io.windlass.features.wallet.ids.WalletBatches;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.ArchivalEvent;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.VersionGaps;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.AwaitFormat;
import io.windlass.features.wallet.legacy.CreditTransfer;
import io.windlass.features.wallet.legacy.EndTransfer;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.money.Registry;
import io.windlass.features.wallet.orders.OrderAccount;
import io.windlass.features.wallet.orders.OrderPosting;
import io.windlass.features.wallet.orders.OrderRefund;
import io.windlass.features.wallet.orders.OrderTransfer;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.orders.Postings;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.features.wallet.packed.NameAccounts;
import io.windlass.features.wallet.packed.WalletPacked;
import io.windlass.features.wallet.runs.RunTransfers;
import io.windlass.features.wallet.runs.TakeRun;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.tcc.EndBranch;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.HearBranch;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.channel.RunFeature;
import io.windlass.kernel.channel.RunPeers;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.ExportedFeature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.JobFeature;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.feature.RestoreAwareFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Accounts, transfers and currencies. */
public final class WalletFeature
        implements WalletReplay,
                RunFeature<Wallets>,
                WalletBatches,
                WalletWaits,
                WalletHolders,
                WalletRetries,
                ScheduledFeature<Wallets>,
                JobFeature<Wallets>,
                SplittableFeature<Wallets>,
                GenesisFeature<Wallets>,
                RestoreAwareFeature<Wallets>,
                SharingFeature<Wallets>,
                ExportedFeature<Wallets>,
                PublishingFeature<Wallets>,
                UserDataFeature<Wallets>,
                DocumentedFeature<Wallets>,
                PackedFeature<Wallets> {
    /** The names of the events that the wallet announces, such as {@code transfer.succeeded}. */
    public static final List<String> BUSINESS_EVENTS = EventNames.ALL;

    private static final int DUE_MAX = 1_000;
    private static final List<MessageType<Command<Wallets>>> COMMANDS = Stream.concat(
                    MessageTypes.<Command<Wallets>>of(
                            OpenAccount.class,
                            ChooseStripes.class,
                            ChooseStripes.NoteStripes.class,
                            AccountCommand.class,
                            StripingCommand.class,
                            Transfer.class,
                            CurrencyCommand.class,
                            PrefixCommand.class,
                            TransferAcross.class,
                            CreditTransfer.class,
                            EndTransfer.class,
                            OrderTransfer.class,
                            OrderRefund.class,
                            OrderAccount.class,
                            OrderPosting.class,
                            OwnedAccounts.ClaimAccount.class,
                            NotedTransfer.class,
                            GroupTransfer.class,
                            TryBranch.class,
                            EndBranch.class,
                            HearBranch.class,
                            PlaceHold.class,
                            HoldAcross.class,
                            PayBranch.class,
                            HoldGroup.class,
                            TryPart.class,
                            EndPart.class,
                            HearPart.class,
                            CaptureAcross.class,
                            HoldCommand.class,
                            ExpireHold.class,
                            DeferredTry.ResumeTry.class,
                            ClaimIds.class,
                            ArchivalCommand.class,
                            NameAccounts.class,
                            VersionGaps.SkipVersions.class,
                            TakeRun.class,
                            AwaitFormat.class)
                            .stream(),
                    Stream.of(Crossings.CHANNELS.<Wallets>command()))
            .toList();
    private static final List<MessageType<Event<Wallets>>> EVENTS = Stream.of(
                    EventTypes.ALL,
                    RunTransfers.events(),
                    MessageTypes.<Event<Wallets>>of(
                            ArchivalEvent.class,
                            ChooseStripes.StripesChosen.class,
                            OrderRefund.RefundCounted.class,
                            OrderPosting.PostingOrdered.class,
                            OwnedAccounts.AccountClaimed.class,
                            DeferredTry.TryDeferred.class,
                            TryAbandoned.class,
                            PrefixEvent.class,
                            VersionGaps.VersionsSkipped.class),
                    List.of(Crossings.CHANNELS.<Wallets>event()))
            .flatMap(List::stream)
            .toList();

    private final Map<String, String> announcers;
    private final ReservedPrefixes reserved;
    private final IntSupplier incarnation;

    /** A wallet without other systems. */
    public WalletFeature() {
        this(Map.of(), ReservedPrefixes.NONE);
    }

    /**
     * The wallet of a cluster that was never restored.
     *
     * @param announcers the events of other systems that {@code /v1/events} shows, in the order they are listed, each
     *     with the system whose grant lets a key read it
     */
    public WalletFeature(Map<String, String> announcers, ReservedPrefixes reserved) {
        this(announcers, reserved, () -> 0);
    }

    private WalletFeature(Map<String, String> announcers, ReservedPrefixes reserved, IntSupplier incarnation) {
        this.reserved = reserved;
        this.announcers = announcers;
        this.incarnation = incarnation;
    }

    @Override
    public WalletFeature in(IntSupplier cluster) {
        return new WalletFeature(announcers, reserved, cluster);
    }

    /** The way in which another feature of a partition books transfers with its own events. */
    public static Postings postings(TableSource source) {
        return new Postings(new WalletState(source));
    }

    @Override
    public String name() {
        return Wallets.SYSTEM;
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public Priority priority() {
        return Priority.LEDGER;
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name(), "account_id", "from_account", "accounts", "prefix", "legs")
                .needing(name(), "to_account")
                .with(AccessRules.Rule.NAMELESS, 121)
                .with(AccessRules.Rule.UNPREFIXED, 118)
                .with(AccessRules.Rule.AUDITED, 101, 135)
                .forUser("account_id", 102, 103, 142, 143, 145);
    }

    @Override
    public List<String> userRoutes() {
        return List.of("GET /v1/accounts/{}", "GET /v1/accounts/{}/statement");
    }

    @Override
    public List<RowType<?>> tables() {
        return WalletState.ALL_TABLES;
    }

    @Override
    public Division<Wallets> division() {
        return WalletDivision.RULES;
    }

    @Override
    public Wallets state(TableSource source) {
        return new WalletState(source, reserved);
    }

    @Override
    public List<MessageType<Command<Wallets>>> commands() {
        return COMMANDS;
    }

    @Override
    public List<MessageType<Event<Wallets>>> events() {
        return EVENTS;
    }

    @Override
    public List<String> webhookEvents() {
        return BUSINESS_EVENTS;
    }

    @Override
    public List<String> businessEvents() {
        return BUSINESS_EVENTS;
    }

    @Override
    public Glossary glossary() {
        return WalletGlossary.GLOSSARY;
    }

    @Override
    public List<Endpoint<Wallets>> endpoints() {
        return CustomerRead.guard(WalletEndpoints.all(announcers, reserved), access());
    }

    @Override
    public List<PackedKind<Wallets>> packed() {
        return WalletPacked.ALL;
    }

    @Override
    public PackedItems<Wallets> readItems(SharedTable.Source edge, Source source) {
        return WalletPacked.readItems(edge, source);
    }

    @Override
    public List<Rejection> rejections() {
        return Preconditions.withRefusal(WalletRejection.values());
    }

    @Override
    public List<String> malformedCodes() {
        return WalletFields.MALFORMED_CODES;
    }

    @Override
    public List<Command<Wallets>> genesis(Wallets committed) {
        List<Command<Wallets>> commands = new ArrayList<>();
        if (committed.registry().edition() == 0) {
            commands.add(new CurrencyCommand.AdoptEdition(Iso4217.NEWEST));
        }
        committed.versionGaps().due(incarnation.getAsInt()).ifPresent(commands::add);
        return commands;
    }

    /** Returns the commands that release expired holds and locks, resume tries, and move rows to files. */
    @Override
    public List<Command<Wallets>> due(Wallets committed, Deadlines deadlines) {
        List<Command<Wallets>> due = new ArrayList<>();
        committed
                .stripes()
                .expiredLocks(deadlines)
                .forEach(lock -> due.add(new StripingCommand.LockStripe(lock.name(), lock.owner(), false)));
        Holds.of(committed).over(deadlines, DUE_MAX).forEach(hold -> due.add(new ExpireHold(hold.id())));
        DeferredTry.due(committed, deadlines, due::add);
        ArchivalCommand.due(committed).forEach(due::add);
        committed.versionGaps().due(incarnation.getAsInt()).ifPresent(due::add);
        return due;
    }

    @Override
    public Optional<LogJob<Wallets>> dueJob(Wallets committed, Deadlines deadlines) {
        return ValueDateIndex.dueJob(committed);
    }

    @Override
    public long sharedNumber(Wallets committed) {
        return committed.catalogNumber();
    }

    @Override
    public SharedTable shared(Wallets committed) {
        return Catalog.of(committed);
    }

    /** Changes of currencies and prefixes: channels bring the stripes. */
    @Override
    public List<Command<Wallets>> sharedChanges(Wallets committed, long number) {
        long after = Catalog.currencyChanges(number);
        Map<Long, Command<Wallets>> changes = new TreeMap<>();
        Registry registry = committed.registry();
        if (after == 0 && registry.edition() > 0) {
            changes.put(0L, new CurrencyCommand.AdoptEdition(registry.edition()));
        }
        for (Currency row : committed.allCurrencies()) {
            // A currency without an ISO number is custom and has its own registry change.
            if (row.change() > after && row.numeric() == 0) {
                changes.put(
                        row.change(),
                        new CurrencyCommand.RegisterCurrency(
                                row.change(), row.scale(), row.code(), committed.nameOf(row)));
            }
        }
        committed
                .prefixes
                .all()
                .filter(row -> row.change() > after)
                .forEach(row -> changes.put(row.change(), new PrefixCommand.SharePrefix(row)));
        return List.copyOf(changes.values());
    }

    @Override
    public RunPeers runPeers(Wallets state) {
        return state.crossings().runs();
    }

    @Override
    public RunCommand<Wallets> taking(Run run) {
        return new TakeRun(run);
    }

    /** Whether the trial balance of a partition of money is zero for all tenants. */
    public static boolean isBalanced(Cut rows) {
        return TrialBalance.holdsIn(rows);
    }
}
