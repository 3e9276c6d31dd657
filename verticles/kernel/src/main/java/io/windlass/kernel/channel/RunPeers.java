package io.windlass.kernel.channel;

import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.function.Consumer;

/** The partitions that a feature exchanges runs with, as decided or as committed. */
public final class RunPeers {
    private final Rows<RunPeer> peers;
    private final RowCursor cursor;

    /** The rows of a {@link #table} in {@code source}. */
    @SuppressWarnings("unchecked")
    public RunPeers(TableSource source, RowType<?> table) {
        this.peers = source.rows((RowType<RunPeer>) table);
        this.cursor = new RowCursor(table);
    }

    /** The table of the feature with this name. */
    public static RowType<?> table(String feature) {
        return new RunPeer.Layout(feature + "-runs");
    }

    /** The sequence of the newest event with a step for {@code partition}; 0 for none. */
    public long sent(int partition) {
        return word(partition, RunPeer.SENT);
    }

    /** The sequence of the newest step that was taken from {@code partition}; 0 for none. */
    public long received(int partition) {
        return word(partition, RunPeer.RECEIVED);
    }

    /**
     * Whether so many commands wait for {@code partition} that rules should refuse further ones.
     */
    public boolean isFull(int partition) {
        return word(partition, RunPeer.OPEN) >= Channels.OPEN_MAX;
    }

    /**
     * Records a {@link RunEvent}. Called by that event only.
     *
     * @param partition the other partition
     * @param cause the sequence of the step that the event takes; unused if it is a beginning
     */
    public void record(RunEvent<?> event, int partition, long cause, Moment moment) {
        int opened = event.isBeginning() ? 1 : event.begun() != 0 ? -1 : 0;
        long sent = event.receiver() == 0 ? 0 : moment.sequence();
        long received = event.isBeginning() ? 0 : cause;
        record(partition, sent, received, opened);
    }

    /** The same for an encoded event: the sequences that it sends and takes, or 0, and its change of open commands. */
    public void record(int partition, long sent, long received, int opened) {
        if (!peers.seek(partition, cursor)) {
            peers.add(new RunPeer(partition, sent, received, opened));
            return;
        }
        peers.change(partition, (words, at) -> {
            words[at + RunPeer.SENT] = Math.max(words[at + RunPeer.SENT], sent);
            words[at + RunPeer.RECEIVED] = Math.max(words[at + RunPeer.RECEIVED], received);
            words[at + RunPeer.OPEN] += opened;
        });
    }

    /** Adds the ties of the runs of {@code own}: a step that was taken must have been sent. */
    public void tie(int own, Ties ties) {
        peers.forEach(peer -> {
            ties.has().put(new Ties.Counter("step", own, peer.partition()), peer.sent());
            ties.needs().put(new Ties.Counter("step", peer.partition(), own), peer.received());
        });
    }

    /** Reads every peer. Committed rows only. */
    void forEach(Consumer<RunPeer> reader) {
        peers.forEach(reader);
    }

    private long word(int partition, int index) {
        return peers.seek(partition, cursor) ? cursor.word(index) : 0;
    }
}
