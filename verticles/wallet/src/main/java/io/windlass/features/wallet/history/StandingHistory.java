package io.windlass.features.wallet.history;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.Checkpoints;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reconstructs an account's complete {@link Balances} after a given event. Plain transfers record
 * only the posted balance, so the other fields come from the latest earlier events that record
 * them.
 *
 * <p>The walk ends at a checkpoint. Events before the first one are indexed lazily, in one scan for all accounts.
 * Used on the worker that reads the log.
 */
public final class StandingHistory {
    /** The number of events to walk back before using the index. */
    private static final int STEPS_MAX = 64;

    /** The maximum number of events indexed per call, so that other log readers get a turn. */
    private static final long READ_MAX = 200_000;

    /** Caps the index at 32 MB. Events beyond it are walked one by one. */
    private static final int PLACES_MAX = 2_000_000;

    private long[] handles = new long[1_024];
    private long[] sequences = new long[1_024];
    private int count;

    /** Every event before this one has been read. */
    private long next = 1;

    static StandingHistory of(Wallets state) {
        return state.part(StandingHistory.class);
    }

    /** The fields found so far while walking backwards. */
    private static final class Told {
        private OptionalLong held = OptionalLong.empty();
        private OptionalLong incoming = OptionalLong.empty();
        private Optional<Balances> standing = Optional.empty();

        /** Fills missing fields from an older event; returns true once all are known. */
        boolean isAll(AccountStep step) {
            held = held.isPresent() ? held : step.held();
            incoming = incoming.isPresent() ? incoming : step.incoming();
            standing = standing.or(step::standing);
            return held.isPresent() && incoming.isPresent() && standing.isPresent();
        }

        Balances balances(Stop stop) {
            Balances then = standing.orElseThrow();
            return new Balances(
                    then.state(),
                    then.overdraftLimit(),
                    stop.step().posted(),
                    held.orElseThrow(),
                    incoming.orElseThrow(),
                    stop.version());
        }
    }

    /** An account with its newest event at some moment, and its balances after that. */
    record Past(WalletAccount account, Stop stop, Balances standing) {}

    /** Reads the accounts that were open at {@code sequence}, and goes on with them on the worker. */
    static Function<Wallets, Finding<Wallets>> read(
            LoggedEvents<Wallets> log,
            Collection<WalletAccount> accounts,
            long sequence,
            Function<List<Past>, Finding.Trace<Wallets>> then) {
        Map<WalletAccount, Stop> stops = new HashMap<>();
        accounts.forEach(
                account -> new AccountTrail(log, account).until(sequence).ifPresent(stop -> stops.put(account, stop)));
        return state -> {
            Checkpoints kept = state.checkpoints();
            List<Past> drafts = RowNotFetchedException.readEach(
                    stops.keySet(),
                    account -> new Past(
                            account,
                            stops.get(account),
                            kept.standing(
                                    account.profile().handle(),
                                    stops.get(account).version())));
            return of(state).complete(drafts, kept.since(), then);
        };
    }

    /** A draft has the balances of its last checkpoint, which counts if its event is after {@code since}. */
    private Finding<Wallets> complete(
            List<Past> drafts, long since, Function<List<Past>, Finding.Trace<Wallets>> then) {
        return new Finding.Traced<>(log -> {
            List<Past> all = new ArrayList<>();
            for (Past draft : drafts) {
                Optional<Balances> standing = after(draft, since, log);
                if (standing.isEmpty()) {
                    return state -> complete(drafts, since, then);
                }
                all.add(new Past(draft.account, draft.stop, standing.get()));
            }
            return then.apply(all).read(log);
        });
    }

    /** Empty if indexing is unfinished and the call must be repeated. */
    private Optional<Balances> after(Past draft, long since, LoggedEvents<Wallets> log) {
        Stop stop = draft.stop;
        AccountTrail trail = new AccountTrail(log, draft.account);
        Told told = new Told();
        Stop at = stop;
        for (int steps = 1; !told.isAll(at.step()); steps++) {
            if (at.version() % Checkpoints.VERSIONS == 0 && at.sequence() > since) {
                told.isAll(AccountStep.of(trail.handle(), 0, Skips.NONE, draft.standing));
                break;
            }
            if (steps > STEPS_MAX) {
                index(log, at.sequence());
                if (at.sequence() < next) {
                    find(trail, at.sequence(), log, told);
                    break;
                }
                if (!isFull()) {
                    return Optional.empty();
                }
            }
            at = trail.before(at);
        }
        return Optional.of(told.balances(stop));
    }

    private boolean isFull() {
        return count >= PLACES_MAX;
    }

    /** Extends the index towards {@code until}, by about {@link #READ_MAX} events at most. */
    private void index(LoggedEvents<Wallets> log, long until) {
        long end = next + READ_MAX;
        while (next <= until && next < end && !isFull()) {
            next = log.readOn(next, Integer.MAX_VALUE, StandingHistory::tellsPostedAlone, this::note);
        }
    }

    private static boolean tellsPostedAlone(int type) {
        return type == WalletEvent.TRANSFERRED || type == WalletEvent.TRANSFER_REFUSED;
    }

    private void note(LoggedEvents.Logged<Wallets> logged) {
        for (AccountStep step : AccountStep.all(logged.event())) {
            if (count == handles.length) {
                handles = Arrays.copyOf(handles, 2 * count);
                sequences = Arrays.copyOf(sequences, 2 * count);
            }
            handles[count] = step.handle();
            sequences[count] = logged.moment().sequence();
            count++;
        }
    }

    /**
     * Reads the account's indexed events backwards from {@code until} until {@code told} is
     * complete.
     */
    private void find(AccountTrail trail, long until, LoggedEvents<Wallets> log, Told told) {
        long handle = trail.handle();
        Optional<Stop> fork = log.ancestry().ends().isEmpty()
                ? Optional.empty()
                : Optional.of(trail.version(1)).filter(Stop::isFork);
        long first = fork.map(Stop::sequence).orElse(0L);
        for (int i = count - 1; i >= 0 && sequences[i] > first; i--) {
            if (handles[i] == handle
                    && sequences[i] <= until
                    && log.at(sequences[i])
                            .flatMap(logged -> AccountStep.of(logged.event(), handle))
                            .filter(told::isAll)
                            .isPresent()) {
                return;
            }
        }
        told.isAll(fork.orElseThrow(() -> new Invariant("an account has no first event"))
                .step());
    }
}
