package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.AccountKind;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Broadcast;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.rule.Command;
import java.util.Optional;

/** Opens an account with stripes; the answer waits until every partition has its stripe. */
record StripedOpening(OpenAccount opening) implements Broadcast<Wallets> {
    /** The intent of an opening. External and system accounts without affinity get stripes. */
    static Verb.Intent<Wallets> of(Request request, OpenAccount opening) {
        String accountId = opening.accountId();
        boolean isStriped =
                opening.kind() != AccountKind.CUSTOMER
                        && !accountId.contains(":")
                        && (request.find(WalletFields.STRIPED).orElse(true)
                                || Catalog.isStriped(request, accountId));
        return new Verb.Intent<>(
                Route.of(opening.tenant(), accountId),
                opening,
                Optional.empty(),
                isStriped ? Optional.of(new StripedOpening(opening)) : Optional.empty());
    }

    @Override
    public Optional<Verb.Asking<Wallets>> before() {
        return Optional.empty();
    }

    @Override
    public Command<Wallets> command(int partitions, int first) {
        return new StripingCommand.OpenStriped(opening, first, partitions);
    }

    @Override
    public Optional<Verb.Asking<Wallets>> after(Answer.Accepted accepted) {
        return Optional.of(
                new StripedAccount(
                        Wallets.name(opening.tenant(), opening.accountId()),
                        account ->
                                account.isAlike()
                                        ? new Answer.Accepted(
                                                accepted.success(), account.document())
                                        : UNDER_WAY));
    }
}
