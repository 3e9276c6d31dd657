package io.windlass.features.payment.orders;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the accounts of the {@link Ledger} from a client's own accounts with the same prefix. */
final class BookedAccounts {
    private static final String PROVIDERS =
            Stream.of(Psp.values()).map(Psp::word).collect(Collectors.joining("|"));
    private static final Pattern NAME =
            Pattern.compile(Ledger.PREFIX + "(?:(?:" + PROVIDERS + "):)?(?<kind>[^:]+:)(?<subject>.{1,100})");

    private BookedAccounts() {}

    /** A seller's accounts count once it exists, and those of currencies once the tenant has any seller. */
    static <S> Plan.Step<S, Boolean> contains(Request request, String account) {
        Matcher name = NAME.matcher(account);
        if (!name.matches()) {
            return Plan.done(false);
        }
        Principal node = Principal.unrestricted(Principal.Kind.NODE, request.tenant());
        if (Ledger.OF_SELLER.contains(name.group("kind"))) {
            return request.routes()
                    .<S>call(node, "GET /v1/sellers/{}", name.group("subject"))
                    .map(seller -> true)
                    .recover(why -> why instanceof Rejected no && no.rejection().status() == 404
                            ? Plan.done(false)
                            : Plan.refuse(why));
        }
        if (Ledger.OF_CURRENCY.contains(name.group("kind"))
                && Denomination.of(request, "currency", name.group("subject")) instanceof Read.Good<?>) {
            return request.routes()
                    .<S>call(node, "GET /v1/sellers?limit=1", "")
                    .map(page -> page.members().get("sellers") instanceof List<?> sellers && !sellers.isEmpty());
        }
        return Plan.done(false);
    }
}
