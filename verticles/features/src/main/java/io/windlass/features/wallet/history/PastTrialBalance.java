package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.AccountProfile;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.CreditDecided;
import io.windlass.features.wallet.saga.TransferEnded;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The trial balance at a cut of the past. Each account gives the balance that its last event before
 * the cut has stored; the accounts between partitions give their present balance, less what was
 * booked since. A round does a bounded part of that in each partition. Used for one request.
 */
public final class PastTrialBalance implements Verb.Gathering<Wallets> {
    private static final int ACCOUNTS_MAX = 500;
    private static final int BOOKINGS_MAX = 5_000;
    private static final long EVENTS_MAX = 200_000;
    private static final Set<Integer> BOOKINGS =
            EventTypes.numbers(
                    "TransferEnded",
                    "CreditDecided",
                    "HoldCaptured",
                    "BranchPaid",
                    "GroupHeard",
                    "BranchEnded",
                    "HoldGroupMoved",
                    "PartEnded");

    private final int tenant;
    private final EventCut cut;
    private final SortedMap<Integer, Walk> walks = new TreeMap<>();

    private PastTrialBalance(int tenant, EventCut cut) {
        this.tenant = tenant;
        this.cut = cut;
    }

    /** Empty if the request names no cut. */
    public static Optional<Verb.Gathering<Wallets>> of(Request request) {
        return request.find(HistoryFields.AT_CUT)
                .map(text -> new PastTrialBalance(request.tenant(), EventCut.of(text)));
    }

    @Override
    public Question<Wallets> question(int index) {
        return this::ask;
    }

    private Finding<Wallets> ask(Wallets state, Moment now) {
        long sequence = cut.sequence(now.partition());
        if (sequence < 1 || sequence > now.sequence()) {
            return new Finding.Found<>(
                    unknown(
                            "cut needs a position from "
                                    + now.position(1)
                                    + " to "
                                    + now.position()));
        }
        return walks.computeIfAbsent(now.partition(), any -> new Walk(state, now)).step(state);
    }

    @Override
    public Optional<Answer> answer() {
        if (!walks.keySet().equals(cut.sequences().keySet())) {
            return Optional.of(unknown("cut may name only the partitions " + walks.keySet()));
        }
        if (!walks.values().stream().allMatch(Walk::isDone)) {
            return Optional.empty();
        }
        return Optional.of(
                new TrialBalance(tenant)
                        .join(walks.values().stream().map(walk -> walk.sums).toList()));
    }

    private static Answer unknown(String detail) {
        return new Malformed(Malformed.UNKNOWN_POSITION, HistoryFields.AT_CUT.name(), detail);
    }

    /** The progress in one partition. */
    private final class Walk {
        private final TrialBalance.Part sums;
        private final long accounts;
        private final long lastEvent;
        private long nextAccount = 1;
        private long nextEvent;

        Walk(Wallets state, Moment now) {
            this.sums = new TrialBalance.Part(now.partition(), cut.sequence(now.partition()));
            this.accounts = state.accountCount();
            this.nextEvent = sums.sequence() + 1;
            state.crossings()
                    .forEachTransit(
                            row -> {
                                if (row.tenant() == tenant) {
                                    sums.addTransit(state.currency(row.currency()), row.balance());
                                }
                            });
            // Without an account with another partition, no event has booked anything there.
            this.lastEvent = sums.lines().isEmpty() ? 0 : now.sequence();
        }

        boolean isDone() {
            return nextAccount > accounts && nextEvent > lastEvent;
        }

        Finding<Wallets> step(Wallets state) {
            List<WalletAccount> some =
                    LongStream.rangeClosed(nextAccount, accounts)
                            .limit(ACCOUNTS_MAX)
                            .mapToObj(state::numbered)
                            .filter(account -> account.profile().tenant() == tenant)
                            .toList();
            return new Finding.Traced<>(log -> read(log, some));
        }

        private Function<Wallets, Finding<Wallets>> read(
                LoggedEvents<Wallets> log, List<WalletAccount> some) {
            Map<AccountProfile, Long> balances = new LinkedHashMap<>();
            for (WalletAccount account : some) {
                posted(log, account).ifPresent(posted -> balances.put(account.profile(), posted));
            }
            List<LoggedEvents.Logged<Wallets>> bookings = new ArrayList<>();
            long next = nextEvent;
            while (next <= Math.min(lastEvent, nextEvent + EVENTS_MAX)
                    && bookings.size() < BOOKINGS_MAX) {
                next =
                        log.readOn(
                                next,
                                BOOKINGS_MAX,
                                type -> !BOOKINGS.contains(type),
                                bookings::add);
            }
            bookings.removeIf(logged -> logged.moment().sequence() > lastEvent);
            nextEvent = next;
            nextAccount += ACCOUNTS_MAX;
            return state -> {
                balances.forEach(
                        (account, posted) ->
                                sums.addAccount(
                                        state.currency(account.currency()),
                                        account.kind(),
                                        posted));
                bookings.forEach(logged -> undo(logged.event(), state));
                return new Finding.Found<>(PartitionParts.KEPT);
            };
        }

        private Optional<Long> posted(LoggedEvents<Wallets> log, WalletAccount account) {
            return account.lastSequence() <= sums.sequence()
                    ? Optional.of(account.standing().posted())
                    : new AccountTrail(log, account)
                            .until(sums.sequence())
                            .map(stop -> stop.step().posted());
        }

        /**
         * Reverses the in-transit booking of an event, which is the opposite of its postings here.
         */
        private void undo(Event<Wallets> event, Wallets state) {
            List<AccountStep> steps = AccountStep.all(event);
            if (steps.isEmpty()
                    || state.account(steps.get(0).handle()).profile().tenant() != tenant) {
                return;
            }
            for (Movement moved : movements(event, state)) {
                sums.addTransit(
                        state.currency(moved.currency()), BigInteger.valueOf(moved.amount()));
            }
        }
    }

    private static List<Movement> movements(Event<Wallets> event, Wallets state) {
        if (event instanceof TransferEnded ended) {
            return ended.hasMoved() ? Movement.pair(ended.transfer(), false) : List.of();
        }
        return event instanceof CreditDecided credit
                ? Movement.pair(credit.cause().transfer(), true).subList(1, 2)
                : Movement.of(event, state);
    }
}
