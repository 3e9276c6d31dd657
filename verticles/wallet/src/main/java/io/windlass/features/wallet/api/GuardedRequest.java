package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ids.IdGuard;
import io.windlass.features.wallet.ids.IdUse;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Runs a request whose id counts for payers outside the partition that decides it: an {@link
 * IdGuard} first, then the request, or else its comparison with the one that has the id.
 *
 * @param payers each once; the outcome is stored under the first one
 * @param idlePayers further ones, which the command does not name
 * @param routedBy see {@link IdUse}
 */
record GuardedRequest(
        Catalog catalog,
        CommandId id,
        List<String> payers,
        List<String> idlePayers,
        Optional<Transfer> routedBy,
        Verb.Intent<Wallets> intent) {

    /** The intent of a transfer, guarded if its payer is striped. */
    static Verb.Intent<Wallets> of(Catalog catalog, Transfer transfer, Verb.Intent<Wallets> intent) {
        return catalog.isStriped(transfer.from().name())
                ? new GuardedRequest(
                                catalog,
                                transfer.id(),
                                List.of(transfer.from().text()),
                                List.of(),
                                Optional.of(transfer),
                                intent)
                        .guarded()
                : intent;
    }

    /** The intent, which a group of several partitions runs as {@link #begin}. */
    private Verb.Intent<Wallets> guarded() {
        return spread(first -> partitions -> begin(partitions, first));
    }

    /** The intent, which a group of several partitions runs as {@code plan}. */
    Verb.Intent<Wallets> spread(IntFunction<Plan<Wallets>> plan) {
        return new Verb.Intent<>(intent.route(), intent.command(), intent.across(), Optional.of(plan));
    }

    /** {@code first} is the number of the group's lowest partition. */
    Step<Wallets, Answer> begin(int partitions, int first) {
        int tenant = intent.route().tenant();
        IdUse use = new IdUse(
                id,
                intent.route().deciding().partition(partitions).orElseThrow(),
                Stream.concat(payers.stream(), idlePayers.stream())
                        .map(payer -> IdUse.Payer.of(catalog, tenant, payer, partitions, idlePayers.contains(payer)))
                        .toList(),
                routedBy);
        Step<Wallets, Answer> execute = Plan.submit(intent);
        if (use.payers().stream().noneMatch(payer -> payer.isStriped() || use.needsClaim(payer))) {
            return execute;
        }
        IdGuard guard = new IdGuard(List.of(use), partitions, first);
        return guard.begin()
                .then(() -> guard.rival(0).map(rival -> compare(rival, first)).orElse(execute));
    }

    /** Reads the request that has the id. A claim leads to it, unless it has not been decided. */
    private Step<Wallets, Answer> compare(IdGuard.Rival rival, int first) {
        List<IdClaim> claims = new ArrayList<>();
        Command<Wallets> command = intent.command();
        return Plan.ask(Route.at(rival.partition()), new ReadRival(rival, id, command).into(claims::add))
                .transform(answer -> claims.isEmpty()
                        ? Plan.done(answer)
                        : outcome(claims.get(0), claims.get(0).deciders(first).iterator(), answer));
    }

    /** The answer of the first of {@code deciders} that has the outcome. */
    private Step<Wallets, Answer> outcome(IdClaim claim, Iterator<Integer> deciders, Answer otherwise) {
        Route route = Route.at(deciders.next());
        Step<Wallets, Answer> read = Plan.ask(route, new ReadOutcome(claim, intent.command(), otherwise).asQuestion());
        return !deciders.hasNext()
                ? read
                : Plan.read(route, new RemotePayers.FindUse(claim.owner(), claim.id()))
                        .then(sequence -> sequence == 0 ? outcome(claim, deciders, otherwise) : read);
    }

    private record ReadRival(IdGuard.Rival rival, CommandId id, Command<Wallets> command)
            implements Lookup<Wallets, IdClaim> {
        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<IdClaim> found) {
            return new Finding.Logged<>(rival.sequence(), (state, event, moment) -> {
                IdsClaimed.find(event, rival.scope(), id.value()).ifPresent(found);
                return answer(command, state, event, moment);
            });
        }
    }

    private record ReadOutcome(IdClaim claim, Command<Wallets> command, Answer otherwise)
            implements Lookup<Wallets, Void> {
        @Override
        public void need(Wallets committed) {
            committed.needId(claim.owner(), claim.id());
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Void> found) {
            long sequence = committed.sequenceOf(claim.owner(), claim.id());
            return sequence == 0
                    ? new Finding.Found<>(otherwise)
                    : new Finding.Logged<>(sequence, (state, event, moment) -> answer(command, state, event, moment));
        }
    }

    @SuppressWarnings("unchecked")
    private static Finding<Wallets> answer(
            Command<Wallets> command, Wallets state, Event<Wallets> event, Moment moment) {
        return new Finding.Found<>(((IdempotentCommand<Wallets>) command)
                .mismatch(state, event, moment)
                .orElseGet(() -> event.answer(state, moment)));
    }
}
