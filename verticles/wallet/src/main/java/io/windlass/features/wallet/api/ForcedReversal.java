package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.stream.Stream;

/** The rights to a forced reversal, which creates debt as an overdraft limit does. */
final class ForcedReversal {
    static final Field<Boolean> FIELD = Field.nullable("force", FieldTypes.flag(), "false");
    static final Access ACCESS = new Access.Raised(
            Endpoint.Scope.WRITE,
            Endpoint.Scope.OPERATE,
            List.of(new Access.Condition<>(FIELD, isForced -> isForced, "true"), DatingRights.CONDITION));

    private ForcedReversal() {}

    static boolean isWanted(Request request) {
        return request.find(FIELD).orElse(false);
    }

    /** Returns {@code reversal}, unless it is forced or dated and must not run. */
    static Read<Plan<Wallets>> checked(Request request, Plan<Wallets> reversal) {
        if (isWanted(request) && !request.principal().may(Wallets.SYSTEM, Endpoint.Scope.WRITE, "")) {
            return Read.bad(Malformed.FORBIDDEN, "", "force needs wallet:write as well as wallet:operate");
        }
        return DatingRights.checked(request, Stream.of(""), reversal);
    }
}
