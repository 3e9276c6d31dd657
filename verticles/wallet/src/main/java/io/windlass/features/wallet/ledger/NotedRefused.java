package io.windlass.features.wallet.ledger;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;

/**
 * A transfer with a note was refused permanently; it touches no account.
 *
 * @param cause the command
 * @param denial the reason for the refusal
 */
@Message(value = NotedRefused.TYPE, format = Crossings.FORMAT)
public record NotedRefused(NotedTransfer cause, Denial denial) implements RefusalEvent, RecordEvent<Wallets> {
    static final int TYPE = 0x0197;

    @Override
    public Transfer transfer(Wallets state) {
        return cause.transfer();
    }
}
