package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/** The rights to a value date, which changes the books of the past: {@code operate} as well as {@code write}. */
final class DatingRights {
    static final Access.Condition<LocalDate> CONDITION =
            new Access.Condition<>(WalletFields.VALUE_DATE, day -> true, WalletFields.VALUE_DATE.example());
    static final Access ACCESS = new Access.Raised(Endpoint.Scope.WRITE, Endpoint.Scope.OPERATE, List.of(CONDITION));
    static final Malformed FORBIDDEN = new Malformed(
            Malformed.FORBIDDEN, "", "a transfer with a value_date needs wallet:write as well as wallet:operate");

    private DatingRights() {}

    /** Passes on a group or a reversal of {@code accounts}, unless it has a value date and must not run. */
    static <T> Read<T> checked(Request request, Stream<String> accounts, T wanted) {
        if (request.find(WalletFields.VALUE_DATE).isEmpty()) {
            return Read.good(wanted);
        }
        return request.principal().may(Wallets.SYSTEM, Endpoint.Scope.WRITE, accounts.toList())
                ? Read.good(wanted)
                : new Read.Bad<>(FORBIDDEN);
    }
}
