package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.answer.Rejection;
import java.util.Optional;

/**
 * The outcome of a {@link TransferOrder}: subject text | refusal u16 | available u64 | partition
 * u32 | sequence u64.
 *
 * @param subject as the orderer gave it
 * @param refusal the rejection number, or 0 on success
 * @param available the source's available balance in minor units if funds were insufficient,
 *     otherwise 0 or {@link #reversed}
 * @param partition that of the source account
 * @param sequence the event there that has ended the transfer
 */
public record TransferOutcome(String subject, int refusal, long available, int partition, long sequence) {
    /** The reason for the refusal; empty on success. */
    public Optional<Rejection> rejection() {
        return refusal == 0 ? Optional.empty() : Optional.of(WalletRejection.of(refusal));
    }

    /** Whether a refund was refused because reversals have taken its money. */
    public boolean isOvertaken() {
        return refusal == WalletRejection.REVERSAL_EXCEEDS_ORIGINAL.number();
    }

    /** The change in the reversed sum of a payment, if its refund was refused for that; otherwise 0. */
    public long reversed() {
        return isOvertaken() ? available : 0;
    }

    /** Encodes this outcome into {@code sink}. */
    public void write(Sink sink) {
        sink.text(subject).u16(refusal).u64(available).u32(partition).u64(sequence);
    }

    /** Reads what {@link #write} wrote. */
    public static TransferOutcome read(Source source) {
        return new TransferOutcome(source.text(), source.u16(), source.u64(), source.u32(), source.u64());
    }
}
