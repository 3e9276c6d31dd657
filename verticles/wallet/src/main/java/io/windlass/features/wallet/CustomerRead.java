package io.windlass.features.wallet;

import io.windlass.features.wallet.history.EventPage;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** A read of an end user, who finds the account of that name only if it is a customer's. */
record CustomerRead(int tenant, String user, Route route, Verb.Asking<Wallets> read) implements Plan<Wallets> {

    /** Guards those of {@code endpoints} that {@code rules} open to end users. */
    static List<Endpoint<Wallets>> guard(List<Endpoint<Wallets>> endpoints, AccessRules rules) {
        return endpoints.stream()
                .map(one -> rules.users().containsKey(one.number())
                        ? one.with(one.fields(), one.id(), guard((Verb.Ask<Wallets>) one.verb()))
                        : one)
                .toList();
    }

    private static Verb<Wallets> guard(Verb.Ask<Wallets> ask) {
        return new Verb.Ask<>(ask.result(), request -> {
            Read<? extends Verb.Asking<Wallets>> plain = ask.reader().read(request);
            Optional<String> user = request.principal().user();
            return user.isEmpty()
                    ? plain
                    : plain.then(read -> Read.good(new CustomerRead(
                            request.tenant(),
                            user.get(),
                            Catalog.of(request).route(request.tenant(), user.get()),
                            read)));
        });
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return Plan.<Wallets>ask(
                        route,
                        (committed, now) -> new Finding.Found<>(
                                committed
                                                .find(tenant, user)
                                                .filter(account ->
                                                        account.profile().kind() == AccountKind.CUSTOMER)
                                                .isPresent()
                                        ? OK
                                        : committed.prefixes.absence(tenant, user, now)))
                .then(found -> read.begin(partitions), refusal -> withoutAccount(refusal, partitions));
    }

    /** A user may ask for events before its account is opened. It gets none until the account's kind is known. */
    private Step<Wallets, Answer> withoutAccount(Answer refusal, int partitions) {
        if (!(refusal instanceof Rejected) || !(read instanceof EventPage events)) {
            return Plan.refuse(refusal);
        }
        return Plan.read(route, new IsOperatorAccount(tenant, user))
                .then(isOfOperator -> isOfOperator ? Plan.refuse(refusal) : events.waiting(partitions));
    }

    private record IsOperatorAccount(int tenant, String name) implements RowLookup<Wallets, Boolean> {
        @Override
        public Boolean read(Wallets committed, Moment now) {
            return committed
                    .find(tenant, name)
                    .filter(account -> account.profile().kind() != AccountKind.CUSTOMER)
                    .isPresent();
        }
    }

    @Override
    public Optional<EventFilter<Wallets>> filter() {
        return read.filter();
    }
}
