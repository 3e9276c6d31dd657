package io.windlass.features.wallet.history;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Walks backwards through an account's events along the links described in {@link Skips}. */
final class AccountTrail {
    private static final int LEVEL_BITS = 6;
    private static final String FORK = "Divided";

    private final LoggedEvents<Wallets> log;
    private final AccountProfile account;
    private final List<Link> newest;

    /** A reference to an event in the log; sequence 0 means none. */
    private record Link(long version, long sequence) {}

    /**
     * An event of the account.
     *
     * @param version of the account after the event
     * @param logged the event with its log position and time
     * @param step its effect on the account
     */
    record Stop(long version, LoggedEvents.Logged<Wallets> logged, AccountStep step) {
        long sequence() {
            return logged.moment().sequence();
        }

        /** Whether it is the split with which an empty stripe has begun. No reader is shown that. */
        boolean isFork() {
            return logged.name().equals(FORK);
        }
    }

    /** Creates a trail. {@code log} must be at least as recent as {@code account}. */
    AccountTrail(LoggedEvents<Wallets> log, WalletAccount account) {
        this.log = log;
        this.account = account.profile();
        long version = account.standing().version();
        Skips skips = account.skips();
        this.newest = List.of(
                new Link(version, account.lastSequence()),
                new Link(rounded(version, 1), skips.by64()),
                new Link(rounded(version, 2), skips.by4096()),
                new Link(rounded(version, 3), skips.by262144()));
    }

    long handle() {
        return account.handle();
    }

    /** The account's newest event up to a sequence; empty if it was not open yet. */
    Optional<Stop> until(long sequence) {
        return newestThatIsNot(link -> link.sequence > sequence);
    }

    /** Returns the event that produced {@code version}, which must exist. */
    Stop version(long version) {
        return newestThatIsNot(link -> link.version > version)
                .orElseThrow(() -> new Invariant("an account has no event of one of its versions"));
    }

    /** Returns the account's event before {@code stop}, which must not be its first. */
    Stop before(Stop stop) {
        return read(new Link(stop.version - 1, stop.step.previous()));
    }

    /** The events with versions above {@code low} and up to {@code high}, the newest first. */
    List<StatementRow> rows(long low, long high) {
        List<StatementRow> rows = new ArrayList<>();
        Optional<Stop> stop = high > low ? Optional.of(version(high)) : Optional.empty();
        while (stop.isPresent() && stop.get().version > low) {
            Optional<Stop> earlier = stop.filter(one -> one.version > 1).map(this::before);
            rows.add(StatementRow.of(stop.get(), earlier));
            stop = earlier;
        }
        return rows;
    }

    /**
     * Follows the longest link whose target is still {@code tooNew}: at most 63 steps per lower
     * level.
     */
    private Optional<Stop> newestThatIsNot(Predicate<Link> tooNew) {
        List<Link> links = newest;
        while (tooNew.test(links.get(0))) {
            Link next = links.get(0);
            for (Link link : links) {
                if (link.sequence > 0 && tooNew.test(link)) {
                    next = link;
                }
            }
            links = links(read(next));
        }
        Link found = links.get(0);
        return found.sequence == 0 ? Optional.empty() : Optional.of(read(found));
    }

    private static List<Link> links(Stop stop) {
        long version = stop.version;
        Skips skips = stop.step.skips();
        List<Link> links = new ArrayList<>();
        links.add(new Link(version - 1, stop.step.previous()));
        int levels = Skips.levels(version);
        if (levels > 0) {
            links.add(new Link(version - (1L << LEVEL_BITS), skips.by64()));
        }
        if (levels > 1) {
            links.add(new Link(version - (1L << (2 * LEVEL_BITS)), skips.by4096()));
        }
        if (levels > 2) {
            links.add(new Link(version - (1L << (3 * LEVEL_BITS)), skips.by262144()));
        }
        return links;
    }

    private static long rounded(long version, int level) {
        return version & -(1L << (level * LEVEL_BITS));
    }

    private Stop read(Link link) {
        LoggedEvents.Logged<Wallets> logged = log.at(link.sequence).orElseGet(() -> fork(link));
        AccountStep step = AccountStep.of(logged.event(), handle()).orElseThrow(AccountTrail::astray);
        return new Stop(link.version, logged, step);
    }

    /** The first event of a child, as the opening of a stripe. */
    private LoggedEvents.Logged<Wallets> fork(Link link) {
        if (link.version != 1 || !log.ancestry().ends().contains(link.sequence - 1)) {
            throw astray();
        }
        Event<Wallets> opened = new AccountEvent.AccountOpened(
                handle(), new OpenAccount(account.tenant(), "", account.currency(), account.kind(), 0, Metadata.NONE));
        return new LoggedEvents.Logged<>(FORK, opened, opened, log.moment(link.sequence));
    }

    private static Invariant astray() {
        return new Invariant("a link of an account leads to an event that did not touch it");
    }
}
