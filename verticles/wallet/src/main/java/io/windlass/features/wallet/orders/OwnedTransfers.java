package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.ReleasedOwners;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.rule.Moment;

/**
 * Caps the refunds and reversals of a payment together, and tells the owner of each reversal. Both happen in the
 * partition that has received the payment, so an owner hears of a reversal before a refund that it has stopped.
 */
public record OwnedTransfers(Wallets state) implements Reversals.Owners {
    @Override
    public long rest(Transfer transfer) {
        return transfer.note()
                .owner()
                .flatMap(TransferOwner::payment)
                .map(payment -> payment.sign() > 0
                        ? payment.amount()
                                - state.reversals()
                                        .ofPart(key(transfer, payment))
                                        .amount()
                        : Long.MAX_VALUE)
                .orElseGet(() -> ReleasedOwners.rest(state.reversals(), transfer));
    }

    @Override
    public void leaves(Transfer transfer, int sign, Moment moment) {
        if (owner(transfer).sign() > 0) {
            count(transfer, sign, moment);
        }
    }

    @Override
    public void arrives(Transfer transfer, Moment moment) {
        if (owner(transfer).sign() <= 0) {
            count(transfer, 1, moment);
        }
    }

    private void count(Transfer transfer, int sign, Moment moment) {
        TransferOwner owner = owner(transfer);
        long back = transfer.amount() * sign * owner.sign();
        if (back != 0) {
            state.reversals()
                    .givePart(
                            key(transfer, owner.payment().orElseThrow()),
                            new Reversal.Part(transfer.id(), back),
                            /* isUndone= */ false);
        }

        transfer.note().original().ifPresent(original -> {
            TransferOwner.Listener listener = owner.listener();
            int partition = state.heritage().forks().follow(listener.partition(), transfer.tenant(), listener.key());
            new ReversalNotice(
                            transfer.tenant(),
                            listener.key(),
                            owner.payment().map(TransferOwner.Payment::id).orElse(""),
                            (owner.sign() < 0 ? original.id() : transfer.id()).words(),
                            transfer.from().text(),
                            transfer.to().text(),
                            Denomination.of(state.currency(transfer.currency())),
                            back == 0 ? transfer.amount() : back)
                    .send(state.channels(), moment, partition, listener.system());
        });
    }

    private static TransferOwner owner(Transfer transfer) {
        return transfer.note().owner().orElseThrow();
    }

    private static Id128 key(Transfer transfer, TransferOwner.Payment payment) {
        return Hashes.sha256Of128(new Sink(0)
                .text("returned")
                .u32(transfer.tenant())
                .text(payment.id())
                .toBytes());
    }
}
