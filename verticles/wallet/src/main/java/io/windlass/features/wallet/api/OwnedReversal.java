package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.ReleasedOwners;
import io.windlass.features.wallet.orders.OwnerCheck;
import io.windlass.features.wallet.orders.OwnerCheck.Use;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rule for a reversal of a transfer that another system owns, or of one that uses its accounts. */
record OwnedReversal(Request request, CommandId id, int partitions) {
    private static final String FORCE = " force corrects only the accounts";

    /**
     * Refuses a reversal of {@code wanted} minor units that the owner could not follow, or finds the owner that it
     * stores.
     */
    Step<Wallets, Optional<TransferOwner>> admit(Transfer transfer, long wanted) {
        Optional<TransferOwner> stored = transfer.note().owner();
        Optional<TransferOwner> found = stored.or(() -> ReleasedOwners.of(transfer));
        boolean isForced = ForcedReversal.isWanted(request);
        if (found.isEmpty()) {
            return (isForced || !ReleasedOwners.isGoodwill(transfer)
                            ? Plan.<Wallets, Answer>done(Plan.OK)
                            : unlessDeducted(transfer, wanted))
                    .map(any -> Optional.empty());
        }

        TransferOwner owner = found.get();
        boolean isAllowed = isForced || (owner.isReversible() && (wanted != transfer.amount() || owner.sign() != 0));
        Step<Wallets, Answer> allowed = isAllowed
                ? Plan.done(Plan.OK)
                : unlessRetry(
                        transfer,
                        "this transfer belongs to a stay or a payment, which keeps its own books:"
                                + " cancel or refund that at "
                                + owner.resource() + " instead, or reverse a part of a guest's payment as goodwill."
                                + FORCE);
        boolean isTold = stored.isPresent() || (!owner.isReversible() && request.writes(TransferOwner.FORMAT));
        Route listener = Route.of(request.tenant(), owner.listener().key());
        return allowed.then(() -> isTold
                ? Plan.read(listener, new FindPartition()).map(partition -> Optional.of(owner.ofReversal(partition)))
                : Plan.done(Optional.empty()));
    }

    /** Checks the accounts of the legs that reverse the payment {@code original}. */
    Step<Wallets, Answer> checkAccounts(List<Transfer> legs, CommandId original, long bookedAtNanos) {
        List<Use> uses = new ArrayList<>();
        for (Transfer leg : legs) {
            if (ForcedReversal.isWanted(request)) {
                uses.add(Use.release(leg.to().text(), original));
            } else {
                uses.addAll(List.of(
                        Use.credit(leg.to().text(), Optional.of(original)),
                        Use.debit(leg.from().text(), id)));
            }
        }
        return new OwnerCheck(request.principal(), legs.get(0).from().name(), id, uses, bookedAtNanos)
                .begin(partitions);
    }

    private Step<Wallets, Answer> unlessDeducted(Transfer goodwill, long wanted) {
        Reversal.Id payment =
                Reversal.Id.of(goodwill, goodwill.note().original().orElseThrow());
        return Plan.read(
                        Catalog.of(request)
                                .route(request.tenant(), goodwill.from().text()),
                        new FindUndeducted(payment, goodwill.from().name()))
                .then(free -> wanted <= free
                        ? Plan.done(Plan.OK)
                        : unlessRetry(
                                goodwill,
                                "a stay has deducted this reversal from a refund,"
                                        + " so the guest would lose that part of the refund."
                                        + FORCE));
    }

    /** The request may have passed earlier, or in an earlier version, so a retry still gets its first answer. */
    private Step<Wallets, Answer> unlessRetry(Transfer reversed, String detail) {
        return new RemotePayers.FindUse(reversed.to().name(), id.value())
                .inAny(partitions)
                .then(isRetry -> isRetry
                        ? Plan.done(Plan.OK)
                        : Plan.refuse(new Malformed(FieldType.INVALID_FIELD, ForcedReversal.FIELD.name(), detail)));
    }

    private record FindUndeducted(Reversal.Id payment, Id128 hotel) implements RowLookup<Wallets, Long> {
        @Override
        public Long read(Wallets state, Moment now) {
            return ReleasedOwners.undeducted(state.reversals(), payment, hotel);
        }
    }

    private record FindPartition() implements RowLookup<Wallets, Integer> {
        @Override
        public Integer read(Wallets state, Moment now) {
            return now.partition();
        }
    }
}
