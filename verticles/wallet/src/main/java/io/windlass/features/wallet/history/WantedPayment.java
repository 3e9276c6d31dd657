package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The payment that a client asks for.
 *
 * @param to chooses among the transfers that format 2 has made under one id of a striped payer
 * @param hold the hold, if a capture is meant
 */
public record WantedPayment(
        Request request, String from, CommandId id, Optional<String> to, Optional<String> hold, Optional<String> kind) {
    public static final String TRANSFER = "transfer";
    private static final String CAPTURE = "capture";

    /** Chooses between a capture and a transfer or group with the same id. */
    public static final Field<String> KIND = Field.nullable("kind", new KindType(), TRANSFER);

    private static final class KindType extends NamedType<String> {
        KindType() {
            super(FieldTypes.choice(List.of(TRANSFER, CAPTURE), word -> word));
        }
    }

    /** A read by id. */
    public record PaymentRequest(
            @Described.TransferName String transactionId,

            @Property(
                    example = "bank",
                    code = WalletFields.INVALID_ID,
                    missingCode = FieldType.INVALID_FIELD,
                    sought = true)
            String fromAccount,

            @Described.AccountName Optional<String> toAccount,
            @Described.HoldName Optional<String> holdId,

            @Property(type = KindType.class, example = TRANSFER)
            Optional<String> kind) {

        WantedPayment wanted(Request request) {
            return new WantedPayment(request, fromAccount, CommandId.of(transactionId), toAccount, holdId, kind);
        }
    }

    public static final Answer NOT_FOUND = Answer.rejected(WalletRejection.TRANSFER_NOT_FOUND);
    static final Answer SEVERAL_RECEIVERS =
            invalid(WalletFields.TO, "the striped account has paid several accounts under this id");
    static final Answer SEVERAL_HOLDS =
            invalid(WalletFields.CAPTURED, "captures of several holds of the account have this id");

    static final Answer SEVERAL_KINDS = invalid(KIND, "a capture and a transfer of the account have this id");

    /** The payment of a request with {@link #KIND}. */
    public WantedPayment(Request request, String from, CommandId id, Optional<String> to, Optional<String> hold) {
        this(request, from, id, to, hold, request.find(KIND));
    }

    boolean mayBe(boolean isCapture) {
        return kind.map((isCapture ? CAPTURE : TRANSFER)::equals).orElse(true);
    }

    Id128 payer() {
        return Wallets.name(request.tenant(), from);
    }

    /** The scope of the id: its hold, or else its payer. */
    Id128 scope() {
        return hold.map(one ->
                        Hold.Id.of(request.tenant(), from, CommandId.of(one)).scope())
                .orElseGet(this::payer);
    }

    /** Whether the payer is striped, as far as the edge knows. */
    boolean isStriped() {
        return Catalog.of(request).isStriped(payer());
    }

    Optional<Id128> affinity() {
        return Catalog.of(request).affinity(request.tenant(), from);
    }

    boolean mayBeIn(int index, int partitions) {
        Catalog catalog = Catalog.of(request);
        int tenant = request.tenant();
        Predicate<String> isHere =
                account -> catalog.route(tenant, account).partition(partitions).orElseThrow() == index;
        return isHere.test(from)
                || (catalog.isStriped(payer())
                        && hold.isEmpty()
                        && to.map(one -> isHere.test(one) || catalog.isStriped(Wallets.name(tenant, one)))
                                .orElse(true));
    }

    private static Answer invalid(Field<?> field, String why) {
        return new Malformed(FieldType.INVALID_FIELD, field.name(), why + ": name one with " + field.name());
    }
}
