package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Receipt;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages of one poll. They are offered first, and kept when their {@link Take} has succeeded.
 */
public final class Handout {
    static final int BYTES_WANTED = 1 << 20;

    private final PollRequest request;

    private final int countMax;

    private final List<Polled.Given> kept = new ArrayList<>();
    private final List<Polled.Given> offered = new ArrayList<>();
    private final List<Portion> portions = new ArrayList<>();
    private int keptBytes;
    private int offeredBytes;
    private int incarnation;

    Handout(PollRequest request) {
        this(new Left(request, /* isBound= */ true, request.limit(), 0));
    }

    /** Goes on with the room that another handout has left. */
    Handout(Left left) {
        this.request = left.request;

        this.countMax = left.count;
        this.keptBytes = left.keptBytes;
    }

    /** The room of a handout without an open offer. Only nodes of 0.3.0 read {@code isBound}. */
    record Left(PollRequest request, boolean isBound, int count, int keptBytes) {}

    /** The offer of one log. */
    record Offer(List<Polled.Given> messages, List<Portion> portions, int bytes) {}

    /** Binds the receipts of further offers to the incarnation of their log. */
    public void bind(int number) {
        incarnation = number;
    }

    Left left() {
        return new Left(request, /* isBound= */ true, countMax - kept.size(), keptBytes);
    }

    Offer offered() {
        return new Offer(offered, portions, offeredBytes);
    }

    void receive(Offer offer) {
        offered.addAll(offer.messages);
        portions.addAll(offer.portions);
        offeredBytes += offer.bytes;
    }

    List<Polled.Given> messages() {
        return List.copyOf(kept);
    }

    /** The number of messages that still fit. None fit beside a gap, which has its own command. */
    public int room() {
        return isGap() || keptBytes + offeredBytes >= BYTES_WANTED ? 0 : countMax - kept.size() - offered.size();
    }

    private boolean isGap() {
        return offered.isEmpty() && !portions.isEmpty();
    }

    /**
     * Offers messages of a reach.
     *
     * @param contents consecutive messages from {@code offset} on
     * @param gapEnd if there are none, the offsets up to this one have no readable message and
     *     count as done
     * @return the offset to continue with, the end of the reach if nothing more is wanted of it
     */
    public long offer(DeliverableRange reach, long offset, List<KeyedValue> contents, long gapEnd) {
        if (contents.isEmpty()) {
            if (offered.isEmpty()) {
                skip(reach, gapEnd);
            }
            return reach.to();
        }
        long end = Math.min(reach.to(), offset + contents.size());
        long at = offset;
        for (; at < end && room() > 0; at++) {
            add(reach, at, contents.get((int) (at - offset)));
        }
        portions.remove(reach.until(offset));
        portions.add(reach.until(at));
        return at;
    }

    /**
     * Marks the offsets of {@code reach} below {@code end} as done. Called before any message is
     * offered.
     */
    public void skip(DeliverableRange reach, long end) {
        if (end > reach.from()) {
            portions.add(reach.until(Math.min(reach.to(), end)));
        }
    }

    private void add(DeliverableRange reach, long offset, KeyedValue content) {
        int partition = reach.lane().partition();
        int delivery = reach.deliveries() + 1;
        String receipt = new BoundReceipt(
                        new Receipt(reach.topic(), partition, offset, delivery),
                        reach.lane().topic() ^ incarnation)
                .words();
        offered.add(new Polled.Given(reach.topic(), ReadMessage.of(partition, offset, content), delivery, receipt));
        offeredBytes += content.bytes();
    }

    /** The command that takes the offered messages; empty if there are none. */
    Optional<Take> take(String member) {
        long visibleNanos = isGap() ? 0 : request.visibleNanos();
        return portions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Take(request.group(), member, List.copyOf(portions), visibleNanos));
    }

    /** Keeps the offered messages, or drops them. */
    void settle(boolean isTaken) {
        if (isTaken) {
            kept.addAll(offered);
            keptBytes += offeredBytes;
        }
        offered.clear();
        portions.clear();
        offeredBytes = 0;
    }
}
