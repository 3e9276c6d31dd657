package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.ChannelTables;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;
import java.util.function.Consumer;

/** The channels to other partitions, and the clearing account with each of them. */
public final class Crossings {
    /** The upper byte of the wallet's message numbers. */
    public static final int SYSTEM = 1;

    /** The format that transfers between partitions came with. */
    public static final int FORMAT = 2;

    public static final ChannelTables CHANNELS = new ChannelTables("wallet", SYSTEM, FORMAT);

    private final Rows<Transit> transits;
    private final Channels channels;

    Crossings(TableSource source) {
        this.transits = source.rows(Transit.ROWS);
        this.channels = CHANNELS.in(source);
    }

    Channels channels() {
        return channels;
    }

    /** Reads every account with another partition. Committed rows only. */
    public void forEachTransit(Consumer<Transit> reader) {
        long[] words = new long[Transit.ROWS.words()];
        for (int row = 0; row < transits.count(); row++) {
            for (int i = 0; i < words.length; i++) {
                words[i] = transits.wordAt(row, i);
            }
            reader.accept(Transit.ROWS.read(words, 0));
        }
    }

    /** Books what is owed to another partition, or by it if the amount is negative. */
    public void book(int partition, Transfer transfer, long amount) {
        book(partition, transfer.tenant(), transfer.currency(), amount);
    }

    public void book(int partition, int tenant, int currency, long amount) {
        Transit empty = Transit.empty(partition, tenant, currency);
        transits.put(transits.find(empty.key()).orElse(empty).plus(amount));
    }

    /**
     * Applies back-pressure: returns an overload error if the channel to {@code partition} is full.
     */
    public static Optional<Unavailable> refusal(Channels channels, int partition) {
        return channels.isFull(ChannelAddress.of(partition, SYSTEM))
                ? Optional.of(
                        new Unavailable(
                                Unavailable.Reason.OVERLOADED,
                                "partition "
                                        + partition
                                        + " is behind: send the same request again later"))
                : Optional.empty();
    }
}
