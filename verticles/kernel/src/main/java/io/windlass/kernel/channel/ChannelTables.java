package io.windlass.kernel.channel;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/**
 * The tables of a feature's channels, and the messages that remove acknowledged rows: command
 * 0x..7F and event 0x..FF of the feature.
 */
public final class ChannelTables {
    private final String name;
    private final int system;
    private final int format;
    private final RowType<ChannelPeer> peers;
    private final RowType<Letter> letters;

    /**
     * The tables of a feature.
     *
     * @param name of the feature, lower case
     * @param system the upper byte of its message numbers
     * @param format the format that introduced its channels, see {@link MessageType#format}
     */
    public ChannelTables(String name, int system, int format) {
        this.name = name;
        this.system = system;
        this.format = format;
        this.peers = new ChannelPeer.Layout(name + "-channels");
        this.letters = new Letter.Layout(name + "-messages");
    }

    /** The tables to include in {@link io.windlass.kernel.feature.Feature#tables}. */
    public List<RowType<?>> all() {
        return List.of(peers, letters);
    }

    /** The channels stored in {@code source}. */
    public Channels in(TableSource source) {
        return new Channels(system, source.rows(peers), source.rows(letters), source.bytes());
    }

    /** The command type to include in the feature's commands. */
    public <S extends ChannelState> MessageType<Command<S>> command() {
        return new MessageType<>(
                Confirm.type(system), 1, format, "Confirm " + name, source -> Confirm.read(system, source));
    }

    /** The event type to include in the feature's events. */
    public <S extends ChannelState> MessageType<Event<S>> event() {
        return new MessageType<>(
                Confirmed.type(system),
                1,
                format,
                "Confirmed " + name,
                source -> new Confirmed<>(Confirm.read(system, source)));
    }

    /** Adds the rules of these tables: a split waits for all messages, and its children begin new channels. */
    public <S> Division<S> divide(Division<S> division) {
        return division.drained(letters).cleared(peers);
    }
}
