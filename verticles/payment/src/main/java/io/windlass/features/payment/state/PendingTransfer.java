package io.windlass.features.payment.state;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.Optional;

/**
 * A transfer that the wallet has not made yet.
 *
 * @param from the source account without {@link Ledger#PREFIX}
 * @param to the destination account without the prefix
 * @param retry the next attempt after a refusal; never while an order is under way
 */
public record PendingTransfer(
        Id id,
        int tenant,
        String from,
        String to,
        long amount,
        Denomination money,
        Retry retry,
        @Since(4) Optional<Recipient> recipient) {
    public static final RecordTable<Id, PendingTransfer> ROWS =
            RecordTable.of("payment-postings", Id.class, PendingTransfer.class);

    /**
     * Names a posting.
     *
     * @param sequence the sequence of its event
     * @param index its index within the event
     */
    public record Id(long sequence, int index) {
        public static Id of(String text) {
            String[] parts = text.split("-", -1);
            return new Id(Long.parseLong(parts[0]), Integer.parseInt(parts[1]));
        }

        @Override
        public String toString() {
            return sequence + "-" + index;
        }
    }

    public PendingTransfer with(Retry next) {
        return new PendingTransfer(id, tenant, from, to, amount, money, next, recipient);
    }

    /** The account of a buyer, in place of {@code to}. Its refusal fails the refund. */
    public record Recipient(String refundId, TransferOrder.Party account) {}
}
