package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.AccountCommand;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Optional;

/** The endpoint that changes the metadata of an account. */
final class MetadataEndpoint {
    static final Endpoint<Wallets> ONLY = new Endpoint<>(
            135,
            Endpoint.Method.POST,
            "/v1/accounts/{account_id}/metadata",
            Endpoint.Scope.WRITE,
            "Replaces the metadata of an account",
            List.of(
                    WalletFields.ACCOUNT_ID,
                    WalletFields.NEW_METADATA,
                    WalletFields.IF_VERSION,
                    Preconditions.IF_MATCH),
            Optional.empty(),
            new Verb.Run<>(WalletResults.ACCOUNT, MetadataEndpoint::read));

    private MetadataEndpoint() {}

    private static Read<Plan<Wallets>> read(Request request) {
        Metadata metadata = request.get(WalletFields.NEW_METADATA);
        return Read.good(StripedChange.of(request, target -> new AccountCommand.SetMetadata(target, metadata)));
    }
}
