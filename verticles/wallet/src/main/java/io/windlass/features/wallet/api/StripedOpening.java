package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.ChooseStripes;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;

/**
 * Opens an external or system account; the answer waits until every partition has its stripe.
 *
 * @param isStriped whether the account has stripes, or gets them if it is new
 * @param choice what the request says about that, if the format can store it
 * @param first the number of the group's lowest partition
 */
record StripedOpening(OpenAccount opening, boolean isStriped, Optional<Boolean> choice, int first)
        implements Plan<Wallets> {
    /** The intent of an opening. A group of one partition runs its command, and any other one its plan. */
    static Verb.Intent<Wallets> of(Request request, OpenAccount opening) {
        String accountId = opening.accountId();
        Route route = Route.of(opening.tenant(), accountId);
        if (opening.kind() == AccountKind.CUSTOMER || accountId.contains(":")) {
            return new Verb.Intent<>(route, opening);
        }
        Optional<Boolean> choice = request.find(WalletFields.STRIPED);
        boolean isStriped = choice.orElse(true) || Catalog.isStriped(request, accountId);

        return new Verb.Intent<>(
                route,
                choice.isPresent() ? new ChooseStripes(opening, choice.get(), false) : opening,
                Optional.empty(),
                Optional.of(first -> new StripedOpening(opening, isStriped, choice, first)));
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        if (choice.isEmpty()) {
            return open(partitions);
        }
        return submit(new ChooseStripes(opening, choice.get(), true))
                .then(chosen -> ((Answer.Accepted) chosen).success() == Answer.Success.CREATED
                        ? Plan.done(chosen)
                        : open(partitions));
    }

    private Step<Wallets, Answer> open(int partitions) {
        if (!isStriped) {
            return submit(opening);
        }
        return submit(new StripingCommand.OpenStriped(opening, first, partitions))
                .then(opened -> decided((Answer.Accepted) opened, partitions));
    }

    private Step<Wallets, Answer> submit(Command<Wallets> command) {
        return Plan.submit(Route.of(opening.tenant(), opening.accountId()), command);
    }

    private Step<Wallets, Answer> decided(Answer.Accepted accepted, int partitions) {
        boolean isNew = accepted.success() == Answer.Success.CREATED;
        Step<Wallets, Answer> alike = StripedChange.whenAlike(name(), partitions)
                .map(account -> new Answer.Accepted(accepted.success(), account.document()));
        // Without the mark, ids of the account are looked for in all partitions.
        return isNew ? submit(new ClaimIds(List.of(IdClaim.complete(name())))).transform(any -> alike) : alike;
    }

    private Id128 name() {
        return Wallets.name(opening.tenant(), opening.accountId());
    }
}
