package io.windlass.features.wallet.ledger;

import static io.windlass.base.wire.LittleEndian.u64;

import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.standing.Skips;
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
    static int room(TransferTails tails, OpenFrame<Wallets> frame) {
        int type = tails.longest() > 0 ? WalletEvent.TRANSFER_NOTED : WalletEvent.TRANSFERRED;
        return frame.room(type, BYTES_MAX + tails.longest());
    }

    void transferred(int i, TransferTails tails, int tail, OpenFrame<Wallets> frame) {
        int flags = tails.flags(tail);
        if ((flags & Transfer.NOTED) != 0) {
            Sink sink = tails.writeTransfer(tail, frame.beginEvent(WalletEvent.TRANSFER_NOTED));
            Posting.write(state, source, transfers.balances[2 * i], sink);
            Posting.write(state, destination, transfers.balances[2 * i + 1], sink);
        } else {
            int fromLevels = Skips.levels(source.version() + 1);
            int toLevels = Skips.levels(destination.version() + 1);
            Sink sink = frame.beginEvent(WalletEvent.TRANSFERRED);
            int at = sink.claim(TRANSFERRED_BYTES);
            byte[] body = sink.array();
            writeRequest(i, flags, fromLevels | toLevels << Transferred.LEVEL_BITS, body, at);
            put(
                    body,
                    at + REQUEST_BYTES,
                    transfers.balances[2 * i],
                    transfers.balances[2 * i + 1],
                    source.lastSequence(),
                    destination.lastSequence());
            if ((flags | fromLevels | toLevels) != 0) {
                tails.writeIdText(tail, sink);
                state.skipsOf(source.handle(), fromLevels).write(sink, fromLevels);
                state.skipsOf(destination.handle(), toLevels).write(sink, toLevels);
            }
        }
        frame.endEvent(EventNames.TRANSFER_SUCCEEDED);
    }

    void refused(int i, Denial denial, TransferTails tails, int tail, OpenFrame<Wallets> frame) {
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
        long head = flags
                | second << Byte.SIZE
                | (long) source.currency() << Short.SIZE
                | (long) source.tenant() << Integer.SIZE;
        long idHigh = transfers.idHigh(i);
        long idLow = transfers.idLow(i);
        put(body, at + 24, source.handle(), destination.handle(), transfers.amounts[i], transfers.bodyHash(i));
        u64(body, at, head);
        u64(body, at + 8, idHigh);
        u64(body, at + 16, idLow);
    }

    /** Takes four values at once, because the JIT compiler reads all fields again after each such store. */
    private static void put(byte[] body, int at, long first, long second, long third, long fourth) {
        u64(body, at, first);
        u64(body, at + 8, second);
        u64(body, at + 16, third);
        u64(body, at + 24, fourth);
    }
}
