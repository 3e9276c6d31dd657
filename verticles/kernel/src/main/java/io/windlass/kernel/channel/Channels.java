package io.windlass.kernel.channel;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The channels of a feature in one partition, as decided or as committed. */
public final class Channels {
    /** The number of unacknowledged messages per receiver at which rules apply back-pressure. */
    static final int OPEN_MAX = 1 << 18;

    private static final int USUAL_BYTES = 128;

    private final int system;
    private final Rows<ChannelPeer> peers;
    private final Rows<Letter> letters;
    private final ByteStore bytes;

    Channels(int system, Rows<ChannelPeer> peers, Rows<Letter> letters, ByteStore bytes) {
        this.system = system;
        this.peers = peers;
        this.letters = letters;
        this.bytes = bytes;
    }

    /**
     * Whether the backlog for {@code to} is full, so that rules should refuse commands that add to
     * it.
     */
    public boolean isFull(int to) {
        return letters.count() >= OPEN_MAX
                && peers.word(Key.of(to), ChannelPeer.SENT, 0) - peers.word(Key.of(to), ChannelPeer.CONFIRMED, 0)
                        >= OPEN_MAX;
    }

    /**
     * Sends a message. Called by events only.
     *
     * @param moment of the event
     * @param to the {@link ChannelAddress} of the receiver, which may be the sender
     * @param message builds the command, given its position in the channel
     */
    public void send(Moment moment, int to, Function<Arrival, Command<?>> message) {
        ChannelPeer peer = peer(to);
        long number = peer.sent() + 1;
        int from = ChannelAddress.of(moment.partition(), system);
        Command<?> command = message.apply(new Arrival(from, number));
        Sink sink = new Sink(USUAL_BYTES);
        sink.u16(command.type());
        command.write(sink);
        letters.put(new Letter(to, number, bytes.add(sink.toBytes())));
        peers.put(new ChannelPeer(to, number, peer.confirmed(), peer.received()));
    }

    /** A condition that holds once the receiver has taken all messages sent to it so far. */
    public BooleanSupplier delivery(int to) {
        long sent = peer(to).sent();
        return () -> confirmed(to) >= sent;
    }

    /** The number of the newest message to an address. */
    public long sent(int to) {
        return peer(to).sent();
    }

    /** Records the receipt of a message. Called only by the message's events. */
    public void receive(Arrival arrival) {
        ChannelPeer peer = peer(arrival.from());
        Invariant.hold(peer.received() + 1 == arrival.number(), "a message is taken out of order");
        peers.put(new ChannelPeer(peer.address(), peer.sent(), peer.confirmed(), arrival.number()));
    }

    /** The number of the newest message that was received from an address, 0 for none. */
    long received(int from) {
        return peers.word(Key.of(from), ChannelPeer.RECEIVED, 0);
    }

    /** The number of the newest message that {@code to} has acknowledged. */
    public long confirmed(int to) {
        return peers.word(Key.of(to), ChannelPeer.CONFIRMED, 0);
    }

    /** Removes the acknowledged messages up to {@code number}. */
    void confirm(int to, long number) {
        ChannelPeer peer = peer(to);
        for (long taken = peer.confirmed() + 1; taken <= number; taken++) {
            Key key = new Key(to, taken, 0, 0);
            bytes.remove(letters.word(key, Letter.REFERENCE, 0));
            letters.remove(key);
        }
        peers.put(new ChannelPeer(to, peer.sent(), number, peer.received()));
    }

    /** The number of committed messages that are not yet acknowledged. */
    public long open() {
        return letters.count();
    }

    /**
     * Adds the ties of the channels in {@code partition}: a message that was received must have
     * been sent, and one that was confirmed must have been received. Committed rows only.
     */
    public void tie(int partition, Ties ties) {
        int own = ChannelAddress.of(partition, system);
        peers.forEach(peer -> {
            int other = peer.address();
            ties.has().put(new Ties.Counter("sent", own, other), peer.sent());
            ties.needs().put(new Ties.Counter("sent", other, own), peer.received());
            ties.has().put(new Ties.Counter("received", own, other), peer.received());
            ties.needs().put(new Ties.Counter("received", other, own), peer.confirmed());
        });
    }

    /** The receivers with unacknowledged messages. Committed rows only. */
    List<ChannelPeer> waiting() {
        List<ChannelPeer> waiting = new ArrayList<>();
        if (letters.count() > 0) {
            peers.forEach(peer -> {
                if (peer.sent() > peer.confirmed()) {
                    waiting.add(peer);
                }
            });
        }
        return waiting;
    }

    /** The bytes of a message that was not confirmed. */
    byte[] message(int to, long number) {
        return bytes.get(letters.word(new Key(to, number, 0, 0), Letter.REFERENCE, 0));
    }

    private ChannelPeer peer(int address) {
        return peers.find(Key.of(address)).orElse(new ChannelPeer(address, 0, 0, 0));
    }
}
