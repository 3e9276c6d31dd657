package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.Balances;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Reads the balances of many accounts at one cut through all partitions. */
public final class BalancesQuery implements Verb.Gathering<Wallets> {
    private final int tenant;
    private final List<String> accountIds;
    private final Optional<EventCut> cut;
    private final PartitionParts<Part> parts = new PartitionParts<>();

    /**
     * The result of one partition.
     *
     * @param sequence the partition's sequence in the cut
     * @param balances the balances by account id
     */
    private record Part(long sequence, Map<String, StripeSum> balances) {}

    /** {@code cut} is empty for the newest events. */
    public BalancesQuery(int tenant, List<String> accountIds, Optional<EventCut> cut) {
        this.tenant = tenant;
        this.accountIds = accountIds;
        this.cut = cut;
    }

    @Override
    public boolean isJoined() {
        return true;
    }

    @Override
    public Question<Wallets> question(int index) {
        PartitionParts.Place<Part> own = parts.place();
        return (state, now) -> ask(own, state, now);
    }

    private Finding<Wallets> ask(PartitionParts.Place<Part> own, Wallets state, Moment now) {
        Map<String, WalletAccount> here = new HashMap<>();
        for (String accountId : accountIds) {
            state.find(tenant, accountId).ifPresent(account -> here.put(accountId, account));
        }
        if (cut.isEmpty()) {
            Map<String, StripeSum> balances = new HashMap<>();
            here.forEach(
                    (id, account) ->
                            balances.put(
                                    id, StripeSum.of(account, account.standing(), now, state)));
            return keep(own, now, balances);
        }
        if (here.isEmpty() && !cut.get().sequences().containsKey(now.partition())) {
            return new Finding.Found<>(Answer.done(out -> {}));
        }
        long sequence = cut.get().sequence(now.partition());
        if (sequence < 1 || sequence > now.sequence()) {
            return new Finding.Found<>(
                    new Malformed(
                            Malformed.UNKNOWN_POSITION,
                            HistoryFields.CUT.name(),
                            "cut needs a position of partition "
                                    + now.partition()
                                    + " from "
                                    + now.position(1)
                                    + " to "
                                    + now.position()));
        }
        return new Finding.Traced<>(
                log -> read(own, log, sequence, here, StandingHistory.of(state)));
    }

    private Function<Wallets, Finding<Wallets>> read(
            PartitionParts.Place<Part> own,
            LoggedEvents<Wallets> log,
            long sequence,
            Map<String, WalletAccount> here,
            StandingHistory past) {
        Moment then = log.moment(sequence);
        Map<WalletAccount, Balances> found = new HashMap<>();
        for (WalletAccount account : here.values()) {
            AccountTrail trail = new AccountTrail(log, account);
            Optional<Stop> stop = trail.until(sequence);
            if (stop.isPresent()) {
                Optional<Balances> standing = past.after(stop.get(), trail, log);
                if (standing.isEmpty()) {
                    return state ->
                            new Finding.Traced<>(again -> read(own, again, sequence, here, past));
                }
                found.put(account, standing.get());
            }
        }
        return state -> {
            Map<String, StripeSum> balances = new HashMap<>();
            found.forEach(
                    (account, standing) ->
                            balances.put(
                                    state.idOf(account.profile()),
                                    StripeSum.of(account, standing, then, state)));
            return keep(own, then, balances);
        };
    }

    private Finding<Wallets> keep(
            PartitionParts.Place<Part> own, Moment then, Map<String, StripeSum> balances) {
        own.keep(then.partition(), new Part(then.sequence(), balances));
        return new Finding.Found<>(Answer.done(out -> {}));
    }

    @Override
    public Optional<Answer> answer() {
        EventCut reached = EventCut.BEGINNING;
        Map<String, StripeSum> all = new HashMap<>();
        for (Map.Entry<Integer, Part> part : parts.all().entrySet()) {
            reached = reached.with(part.getKey(), part.getValue().sequence);
            part.getValue().balances.forEach((id, sum) -> all.merge(id, sum, StripeSum::plus));
        }
        List<String> positions = reached.positions();
        List<StripeSum> balances =
                accountIds.stream().map(all::get).filter(Objects::nonNull).toList();
        List<String> missing = accountIds.stream().filter(id -> !all.containsKey(id)).toList();
        return Optional.of(
                Answer.done(
                        out -> {
                            out.texts("cut", positions);
                            out.list("balances", balances);
                            out.texts("missing", missing);
                        }));
    }
}
