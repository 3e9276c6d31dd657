package io.windlass.features.wallet.saga;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.RefusalEvent;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * The source's partition permanently refused a cross-partition transfer; it touches no account:
 * command | rejection u8 | available u64.
 *
 * @param cause the command
 * @param rejection the reason for the refusal
 * @param available the source's available balance in minor units if funds were insufficient,
 *     otherwise 0
 */
@Message(value = 0x018B, format = Crossings.FORMAT)
public record ReserveRefused(TransferAcross cause, WalletRejection rejection, long available)
        implements RefusalEvent, RecordEvent<Wallets> {
    @Override
    public void write(Sink sink) {
        cause.write(sink);
        sink.u8(rejection.loggedCode()).u64(available);
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause.transfer();
    }

    @Override
    public Phases phases(Moment moment) {
        return SagaPhases.refused(moment, rejection);
    }

    static ReserveRefused read(Source source) {
        TransferAcross cause = TransferAcross.read(source);
        return new ReserveRefused(cause, WalletRejection.ofLogged(source.u8()), source.u64());
    }

    @Override
    public Denial denial() {
        return new Denial(rejection, available);
    }
}
