package io.windlass.features.queue.http;

import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.workers.Claim;
import io.windlass.features.queue.workers.Claimed;
import io.windlass.features.queue.workers.EndLeases;
import io.windlass.features.queue.workers.LeaseOffsets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives receipts to the messages of a lease. A lease knows only offsets, so some may need a correction: those without a
 * message are done, those that were not read go back, and one that is too large becomes a dead letter.
 */
final class Handover {
    private final Route log;
    private final Claim claim;
    private final Claimed claimed;
    private final List<Polled.Given> given = new ArrayList<>();
    private final List<EndLeases.Held> done = new ArrayList<>();
    private final List<EndLeases.Held> undelivered = new ArrayList<>();
    private final List<EndLeases.Held> tooLarge = new ArrayList<>();

    /** Names the message that is too large, which a read returns alone. */
    private Optional<Answer> obstacle = Optional.empty();

    Handover(Route log, Claim claim, Claimed claimed) {
        this.log = log;
        this.claim = claim;
        this.claimed = claimed;
    }

    /** Takes the bodies of the first portions, and returns the member's messages. */
    Step<Topics, List<Polled.Given>> run(List<MessageStore.Bodies> read) {
        Map<Portion, MessageStore.Bodies> longer = new LinkedHashMap<>();
        for (int i = 0; i < claimed.portions().size(); i++) {
            Portion portion = claimed.portions().get(i);
            MessageStore.Bodies bodies =
                    i < read.size() ? read.get(i) : new MessageStore.Bodies(List.of(), portion.from(), 0);
            sort(portion, bodies, claimed.receipt());
            if (bodies.next() > portion.to()) {
                longer.put(portion, bodies);
            }
        }
        return Plan.each(longer.entrySet(), one -> leaseBeyond(one.getKey(), one.getValue()))
                .then(this::correct)
                .then(messages -> obstacle.isPresent() ? Plan.refuse(obstacle.get()) : Plan.done(messages));
    }

    private void sort(Portion portion, MessageStore.Bodies bodies, int receipt) {
        Set<Long> found = new HashSet<>();
        for (ReadMessage message : bodies.messages()) {
            if (message.offset() < portion.to()) {
                found.add(message.offset());
                give(portion, message, receipt);
            }
        }
        portion.offsets()
                .filter(offset -> !found.contains(offset))
                .forEach(offset -> (offset < bodies.next() ? done : undelivered).add(held(portion, offset, receipt)));
    }

    /** Crosses a gap of any length in one step, and takes the messages behind it unless another poll has them. */
    private Step<Topics, Answer> leaseBeyond(Portion portion, MessageStore.Bodies bodies) {
        List<ReadMessage> beyond = bodies.messages().stream()
                .filter(one -> one.offset() >= portion.to())
                .toList();
        List<Portion> more = new ArrayList<>();
        beyond.forEach(one -> portion.between(one.offset(), one.offset() + 1).appendTo(more));
        portion.between(bodies.next(), bodies.next()).appendTo(more);
        return Plan.submit(log, LeaseOffsets.of(claim.worker(), more, claim.visibleNanos(), portion.to()))
                .transform(answer -> {
                    if (answer instanceof Answer.Accepted) {
                        int receipt = Claimed.of(answer, claim.lanes()).receipt();
                        beyond.forEach(message -> give(portion, message, receipt));
                    }
                    return Plan.done(Plan.OK);
                });
    }

    private void give(Portion portion, ReadMessage message, int number) {
        if (message.isOmitted()) {
            tooLarge.add(held(portion, message.offset(), number));
            obstacle = Optional.of(Answer.rejected(QueueRejection.MESSAGE_TOO_LARGE, out -> {
                out.text("topic", portion.topic());
                out.number("partition", message.partition());
                out.number("offset", message.offset());
            }));
            return;
        }
        int delivery = portion.deliveries() + 1;
        Receipt receipt = new Receipt(portion.topic(), message.partition(), message.offset(), delivery);
        given.add(new Polled.Given(
                portion.topic(),
                message,
                delivery,
                new BoundReceipt(receipt, number).words(),
                Optional.of(true).filter(any -> claimed.isAlone())));
        if (claim.isAutoAck()) {
            done.add(held(portion, message.offset(), number));
        }
    }

    private EndLeases.Held held(Portion portion, long offset, int receipt) {
        return new EndLeases.Held(Progress.Id.of(claim.group(), portion.lane()).at(offset), receipt);
    }

    private Step<Topics, List<Polled.Given>> correct() {
        EndLeases correction = new EndLeases(done, List.of(), undelivered, tooLarge);
        if (correction.isEmpty()) {
            return Plan.done(given);
        }
        // A message whose lease has ended meanwhile comes again, so "at most once" must withhold it now.
        return Plan.submit(log, correction)
                .then(
                        answer -> Plan.done(
                                claim.isAutoAck() && AnswerNumbers.of(answer, EndLeases.DONE) < done.size()
                                        ? List.of()
                                        : given),
                        refusal -> claim.isAutoAck() || given.isEmpty() ? Plan.refuse(refusal) : Plan.done(given));
    }
}
