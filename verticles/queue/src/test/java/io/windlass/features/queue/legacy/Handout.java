package io.windlass.features.queue.legacy;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.http.PollRequest;
import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.http.Polled;
import io.windlass.features.queue.http.ReadMessage;
import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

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
    private final List<List<Keyed>> keys = new ArrayList<>();
    private int keptBytes;
    private int offeredBytes;
    private int incarnation;

    Handout(PollRequest request) {
        this(new Left(request, /* isBound= */ true, request.limit(), 0, /* isLeased= */ true));
    }

    /** Goes on with the room that another handout has left. */
    Handout(Left left) {
        this.request = left.request;

        this.countMax = left.count;
        this.keptBytes = left.keptBytes;
    }

    /** The room of a handout without an open offer. Both flags are always true; 0.4.0 expects them. */
    record Left(
            PollRequest request,
            boolean isBound,
            int count,
            int keptBytes,
            @Since(4) boolean isLeased) {}

    /** The offer of one log. */
    record Offer(
            List<Polled.Given> messages,
            List<Portion> portions,
            int bytes,
            @Since(4) List<List<Keyed>> keys) {}

    /** Binds the receipts of further offers to the incarnation of their log. */
    public void bind(int number) {
        incarnation = number;
    }

    Left left() {
        return new Left(request, /* isBound= */ true, countMax - kept.size(), keptBytes, /* isLeased= */ true);
    }

    Offer offered() {
        return new Offer(offered, portions, offeredBytes, keys);
    }

    void receive(Offer offer) {
        offered.addAll(offer.messages);
        portions.addAll(offer.portions);
        keys.addAll(offer.keys);
        offeredBytes += offer.bytes;
    }

    /** Leaves only redeliveries in the offer; false if it had nothing else. */
    boolean dropNew() {
        int before = portions.size();
        int end = offered.size();
        for (int i = before - 1; i >= 0; i--) {
            int start = end - keys.get(i).size();
            if (portions.get(i).isNew()) {
                offered.subList(start, end).clear();
                portions.remove(i);
                keys.remove(i);
            }
            end = start;
        }
        offeredBytes = offered.isEmpty() ? 0 : offeredBytes;
        return portions.size() < before;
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
     * Offers the messages of a reach.
     *
     * @param reading visits the messages from the start of the reach, and returns the offset to continue at
     * @return whether the whole reach is offered, and there is room for the next
     */
    public boolean offer(DeliverableRange reach, ToLongFunction<MessageDecoder.Visitor> reading) {
        List<Keyed> found = new ArrayList<>();
        long[] end = {reach.to()};
        long reached = reading.applyAsLong((offset, content) -> {
            if (offset >= reach.to()) {
                end[0] = Math.min(end[0], offset);
                return false;
            }
            found.add(Keyed.of(offset, content));
            add(reach, offset, content);
            return room() > 0 && offset + 1 < reach.to();
        });
        long to = Math.min(end[0], reached);
        cover(reach, to, found);
        return to == reach.to() && room() > 0;
    }

    /** Adds the offsets of {@code reach} below {@code end} to the offer. Those without a message count as done. */
    public void cover(DeliverableRange reach, long end, List<Keyed> messages) {
        if (end > reach.from()) {
            portions.add(reach.until(Math.min(reach.to(), end)));
            keys.add(messages);
        }
    }

    private void add(DeliverableRange reach, long offset, KeyedValue content) {
        int partition = reach.lane().partition();
        int delivery = reach.deliveries() + 1;
        String receipt = new BoundReceipt(
                        new Receipt(reach.topic(), partition, offset, delivery),
                        reach.lane().topic() ^ incarnation)
                .words();
        offered.add(new Polled.Given(
                reach.topic(), ReadMessage.of(partition, offset, content), delivery, receipt, Optional.empty()));
        offeredBytes += content.bytes();
    }

    /** The command that takes the offered messages; empty if there are none. */
    Optional<QueueCommand> take(String member, PollRound by) {
        Take take = new Take(
                request.group(),
                member,
                List.copyOf(portions),
                isGap() || request.autoAck() ? 0 : request.visibleNanos());
        return portions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Lease(take, List.copyOf(keys), by.sharing(), by.holder(), by.nowNanos()));
    }

    /** Keeps the offered messages if their command was accepted, or drops them. */
    void settle(Answer answer) {
        if (answer instanceof Answer.Accepted) {
            long number = AnswerNumbers.of(answer, Lease.RECEIPT);
            offered.replaceAll(one -> numbered(one, number));
            kept.addAll(offered);
            keptBytes += offeredBytes;
        }
        offered.clear();
        portions.clear();
        keys.clear();
        offeredBytes = 0;
    }

    /** Returns a copy whose receipt ends in the number of its poll. */
    private static Polled.Given numbered(Polled.Given one, long number) {
        String start = one.receipt().substring(0, one.receipt().lastIndexOf('.') + 1);
        return new Polled.Given(one.topic(), one.message(), one.delivery(), start + number, Optional.empty());
    }
}
