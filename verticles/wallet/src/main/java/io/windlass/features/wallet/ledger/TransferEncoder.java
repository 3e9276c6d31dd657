package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.packed.OpenFrame;

/**
 * Writes the events of {@link StagedTransfers} without making their records: {@link Transferred} and {@link
 * TransferRefused}, or with a note {@link TransferNoted} and {@link NotedRefused}.
 *
 * @param source the payer before the event
 * @param destination the payee before the event
 */
record TransferEncoder(Wallets state, TransferArrays transfers, AccountView source, AccountView destination) {
    /** The largest body without its tail: that of a {@link Transferred} with all skip links. */
    private static final int BYTES_MAX = 136;

    static boolean fits(TransferTails tails, int tail, OpenFrame frame) {
        int type = tails.hasNote(tail) ? WalletEvent.TRANSFER_NOTED : WalletEvent.TRANSFERRED;
        return frame.takes(type, BYTES_MAX + tails.length(tail));
    }

    void transferred(int i, TransferTails tails, int tail, OpenFrame frame) {
        if (tails.hasNote(tail)) {
            Sink sink = tails.writeTransfer(tail, frame.beginEvent(WalletEvent.TRANSFER_NOTED));
            Posting.of(state, source, -transfers.amounts[i], 0, 0).write(sink);
            Posting.of(state, destination, transfers.amounts[i], 0, 0).write(sink);
        } else {
            int fromLevels = Skips.levels(source.version() + 1);
            int toLevels = Skips.levels(destination.version() + 1);
            Sink sink = frame.beginEvent(WalletEvent.TRANSFERRED);
            writeRequest(i, tails.flags(tail), fromLevels | toLevels << Transferred.LEVEL_BITS, sink);
            sink.u64(transfers.balances[2 * i]).u64(transfers.balances[2 * i + 1]);
            sink.u64(source.lastSequence()).u64(destination.lastSequence());
            tails.writeIdText(tail, sink);
            if (fromLevels + toLevels > 0) {
                state.skipsOf(source.handle(), fromLevels).write(sink, fromLevels);
                state.skipsOf(destination.handle(), toLevels).write(sink, toLevels);
            }
        }
        frame.endEvent(EventNames.TRANSFER_SUCCEEDED);
    }

    void refused(int i, Denial denial, TransferTails tails, int tail, OpenFrame frame) {
        if (tails.hasNote(tail)) {
            denial.write(tails.writeTransfer(tail, frame.beginEvent(NotedRefused.TYPE)));
        } else {
            Sink sink = frame.beginEvent(WalletEvent.TRANSFER_REFUSED);
            writeRequest(i, tails.flags(tail), denial.why().loggedCode(), sink);
            tails.writeIdText(tail, sink.u64(denial.available()));
        }
        frame.endEvent(EventNames.TRANSFER_REJECTED);
    }

    /** Both events without a note begin alike, but for their second byte. */
    private void writeRequest(int i, int flags, int second, Sink sink) {
        sink.u8(flags).u8(second).u16(source.currency()).u32(source.tenant());
        sink.u64(transfers.idHigh(i)).u64(transfers.idLow(i));
        sink.u64(source.handle()).u64(destination.handle());
        sink.u64(transfers.amounts[i]).u64(transfers.bodyHash(i));
    }
}
