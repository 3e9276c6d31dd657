package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.AccountProfile;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The trial balance at a moment of the past. Each account gives the balance that its last event
 * before that moment has stored. A round does a bounded part of that in each partition. Used for
 * one request.
 */
public final class PastTrialBalance implements Verb.Gathering<Wallets> {
    private static final int ACCOUNTS_MAX = 500;

    private final int tenant;
    private final Read<Optional<PastCut>> read;
    private final SortedMap<Integer, Walk> walks = new TreeMap<>();

    private PastTrialBalance(int tenant, Read<Optional<PastCut>> read) {
        this.tenant = tenant;
        this.read = read;
    }

    /** Empty if the request names no cut and no time. */
    public static Optional<Verb.Gathering<Wallets>> of(Request request) {
        Read<Optional<PastCut>> read =
                PastCut.of(
                        request,
                        request.find(HistoryFields.AT_CUT).map(EventCut::of),
                        request.find(HistoryFields.AT_TIME));
        return read instanceof Read.Good<Optional<PastCut>> good && good.value().isEmpty()
                ? Optional.empty()
                : Optional.of(new PastTrialBalance(request.tenant(), read));
    }

    private PastCut past() {
        return ((Read.Good<Optional<PastCut>>) read).value().orElseThrow();
    }

    @Override
    public Question<Wallets> question(int index) {
        return this::ask;
    }

    private Finding<Wallets> ask(Wallets state, Moment now) {
        Optional<Answer> refusal =
                read instanceof Read.Bad<?> bad ? Optional.of(bad.why()) : past().refusal(now);
        return refusal.<Finding<Wallets>>map(Finding.Found::new)
                .orElseGet(
                        () ->
                                walks.computeIfAbsent(now.partition(), any -> new Walk(state, now))
                                        .step(state));
    }

    @Override
    public Optional<Answer> answer() {
        if (past().cut()
                .filter(cut -> !walks.keySet().equals(cut.sequences().keySet()))
                .isPresent()) {
            return Optional.of(
                    new Malformed(
                            Malformed.UNKNOWN_POSITION,
                            HistoryFields.AT_CUT.name(),
                            "cut may name only the partitions " + walks.keySet()));
        }
        if (!walks.values().stream().allMatch(Walk::isDone)) {
            return Optional.empty();
        }
        return Optional.of(
                new TrialBalance(tenant).join(walks.values().stream().map(Walk::sums).toList()));
    }

    /** The progress in one partition. */
    private final class Walk {
        private final TrialBalance.Part sums;
        private final PastTransit transit;
        private final long accounts;
        private long nextAccount = 1;
        private long sequence;

        Walk(Wallets state, Moment now) {
            this.sums = new TrialBalance.Part(now.partition(), 0);
            this.transit = new PastTransit(tenant, state, now);
            this.accounts = state.accountCount();
        }

        boolean isDone() {
            return nextAccount > accounts && transit.isDone();
        }

        TrialBalance.Part sums() {
            transit.sums().forEach(sums::addTransit);
            return new TrialBalance.Part(sums.partition(), sequence, sums.lines());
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
            sequence = sequence == 0 ? past().sequence(log) : sequence;
            Map<AccountProfile, Long> balances = new LinkedHashMap<>();
            for (WalletAccount account : some) {
                posted(log, account).ifPresent(posted -> balances.put(account.profile(), posted));
            }
            Consumer<Wallets> undo = transit.read(log, sequence);
            nextAccount += ACCOUNTS_MAX;
            return state -> {
                balances.forEach(
                        (account, posted) ->
                                sums.addAccount(
                                        state.currency(account.currency()),
                                        account.kind(),
                                        posted));
                undo.accept(state);
                return new Finding.Found<>(PartitionParts.KEPT);
            };
        }

        private Optional<Long> posted(LoggedEvents<Wallets> log, WalletAccount account) {
            return account.lastSequence() <= sequence
                    ? Optional.of(account.standing().posted())
                    : new AccountTrail(log, account)
                            .until(sequence)
                            .map(stop -> stop.step().posted());
        }
    }
}
