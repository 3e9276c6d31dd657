package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.EncodedEvents;

/**
 * Applies logged transfers on a follower and in a replay, in the same stages as {@link StagedTransfers}. The events
 * have the new balances, so no rule runs.
 */
public final class TransferReplay {
    private static final int VERSION = 1;
    private static final int OTHER = -1;

    /** The rows have the names, so the texts of an event need not be hashed. */
    private static final AccountId UNREAD = new AccountId("", new Id128(0, 0));

    private final Wallets state;
    private final TransferArrays transfers;

    /** The place of each event among the transfers, or {@link #OTHER}. */
    private final int[] places = new int[TransferArrays.CAPACITY];

    TransferReplay(Wallets state, TransferArrays transfers) {
        this.state = state;
        this.transfers = transfers;
    }

    /** Reads the transfers among the events, and prefetches their rows. */
    public void load(EncodedEvents events) {
        int count = 0;
        for (int event = 0; event < events.count(); event++) {
            places[event] = events.version(event) == VERSION && read(events, event, count) ? count++ : OTHER;
        }
        transfers.load(count);
        for (int event = 0; event < events.count(); event++) {
            if (places[event] != OTHER && events.type(event) == WalletEvent.TRANSFER_NOTED) {
                transfers.hashBody(places[event]);
            }
        }
    }

    private boolean read(EncodedEvents events, int event, int i) {
        if (events.type(event) == WalletEvent.TRANSFERRED) {
            Transferred.read(events.bytes(), events.body(event), transfers, i);
            return true;
        }
        return events.type(event) == WalletEvent.TRANSFER_NOTED && readNoted(events.bytes(), events.body(event), i);
    }

    /** False for a reversal, which changes further rows. */
    private boolean readNoted(byte[] frame, int at, int i) {
        Source body = new Source(frame);
        body.position(at);
        Transfer transfer = Transfer.read(body, (tenant, id) -> UNREAD);
        Posting from = Posting.read(body);
        Posting to = Posting.read(body);
        Id128 id = transfer.id().value();
        transfers.set(i, id.high(), id.low(), transfer.amount(), transfer.currency());
        transfers.setHandles(i, from.handle(), to.handle());
        transfers.balances[2 * i] = from.posted();
        transfers.balances[2 * i + 1] = to.posted();
        return transfer.note().original().isEmpty();
    }

    /** Applies the events from {@code from} on, and returns the first that it leaves to the caller. */
    public int apply(EncodedEvents events, int from) {
        for (int event = from; event < events.count(); event++) {
            int i = places[event];
            long sequence = events.sequence(event);
            if (i == OTHER || !transfers.hasAccounts(i) || !transfers.claimId(i, sequence)) {
                return event;
            }
            state.post(transfers.handle(2 * i), transfers.balances[2 * i], sequence);
            state.post(transfers.handle(2 * i + 1), transfers.balances[2 * i + 1], sequence);
        }
        return events.count();
    }
}
