package io.windlass.features.wallet.orders;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * A pending transfer that another feature ordered; a row in the source's partition.
 *
 * @param from the address of the orderer
 * @param answer the number of its command that takes the outcome
 * @param subject a correlation id, returned with the outcome
 */
public record Ordered(Id id, int from, int answer, String subject) {
    public static final RecordTable<Id, Ordered> ROWS = RecordTable.of("ordered-transfers", Id.class, Ordered.class);

    /** Identifies a transfer by its source account and its own id. */
    record Id(long sourceHigh, long sourceLow, long high, long low) {
        static Id of(Id128 source, Id128 id) {
            return new Id(source.high(), source.low(), id.high(), id.low());
        }
    }

    static Ordered of(OrderTransfer order) {
        Transfer transfer = order.transfer();
        return new Ordered(
                Id.of(transfer.from().name(), transfer.id().value()),
                order.arrival().from(),
                order.answer() & ~TransferOrder.QUIET,
                order.subject());
    }

    /** Sends the outcome to the orderer; see {@link TransferOutcome}. */
    void tell(Channels channels, Moment moment, int refusal, long available, long sequence) {
        TransferOutcome outcome = new TransferOutcome(subject, refusal, available, moment.partition(), sequence);
        channels.send(moment, from, arrival -> new Telling(answer, arrival, outcome));
    }

    /** Encodes the orderer's reply command; the wallet knows only its layout. */
    private record Telling(int type, Arrival arrival, TransferOutcome outcome) implements Command<Wallets> {
        @Override
        public void write(Sink sink) {
            arrival.write(sink);
            outcome.write(sink);
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            throw new Invariant("the orderer decides on the outcome of its order");
        }
    }

    /** The name hash of the payer's account. */
    public Id128 payer() {
        return new Id128(id.sourceHigh, id.sourceLow);
    }
}
