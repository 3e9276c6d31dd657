package io.windlass.features.wallet.ledger;

import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Stands for a request that only format 3 can store, while the cluster writes an older one. */
@Message(value = 0x0141, format = Note.FORMAT)
public record AwaitFormat(int tenant) implements WalletCommand {
    /** The intent of such a request. */
    public static Verb.Intent<Wallets> intent(Request request) {
        return new Verb.Intent<>(Route.of(request.tenant(), ""), new AwaitFormat(request.tenant()));
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return Outcome.answered(FormatFeature.TOO_NEW);
    }
}
