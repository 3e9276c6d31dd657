package io.windlass.features.wallet.ledger;

import static io.windlass.base.wire.LittleEndian.u32;
import static io.windlass.base.wire.LittleEndian.u64;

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

    private static final int REQUEST_BYTES = 56;
    private static final int TRANSFERRED_BYTES = 88;

    /** The number of a batch's transfers for which the frame surely has room. */
    static int room(TransferTails tails, OpenFrame frame) {
        int type = tails.longest() > 0 ? WalletEvent.TRANSFER_NOTED : WalletEvent.TRANSFERRED;
        return frame.room(type, BYTES_MAX + tails.longest());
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
            int at = sink.claim(TRANSFERRED_BYTES);
            byte[] body = sink.array();
            writeRequest(i, tails.flags(tail), fromLevels | toLevels << Transferred.LEVEL_BITS, body, at);
            u64(body, at + 56, transfers.balances[2 * i]);
            u64(body, at + 64, transfers.balances[2 * i + 1]);
            u64(body, at + 72, source.lastSequence());
            u64(body, at + 80, destination.lastSequence());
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
            int at = sink.claim(REQUEST_BYTES);
            writeRequest(i, tails.flags(tail), denial.why().loggedCode(), sink.array(), at);
            tails.writeIdText(tail, sink.u64(denial.available()));
        }
        frame.endEvent(EventNames.TRANSFER_REJECTED);
    }

    /** Both events without a note begin alike, but for their second byte. Their records show the offsets. */
    private void writeRequest(int i, int flags, int second, byte[] body, int at) {
        u32(body, at, flags | second << Byte.SIZE | source.currency() << Short.SIZE);
        u32(body, at + 4, source.tenant());
        u64(body, at + 8, transfers.idHigh(i));
        u64(body, at + 16, transfers.idLow(i));
        u64(body, at + 24, transfers.handles[2 * i]);
        u64(body, at + 32, transfers.handles[2 * i + 1]);
        u64(body, at + 40, transfers.amounts[i]);
        u64(body, at + 48, transfers.bodyHash(i));
    }
}
