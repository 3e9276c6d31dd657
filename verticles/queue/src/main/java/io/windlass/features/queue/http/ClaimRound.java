package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.workers.Claim;
import io.windlass.features.queue.workers.Claimed;
import io.windlass.features.queue.workers.FindWork;
import io.windlass.features.queue.workers.KeyFence;
import io.windlass.features.queue.workers.Work;
import io.windlass.features.queue.workers.Worker;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One round of a poll: it waits for work, and claims messages in each log that has some. */
public final class ClaimRound {
    private static final int BYTES_WANTED = 1 << 20;

    private final Poll poll;
    private final PollRequest request;
    private final PollRound round;
    private final MessageStore store;
    private final Optional<Boolean> pollsAhead;
    private final List<Polled.Given> messages = new ArrayList<>();
    private List<KeyFence> fences = List.of();
    private int bytes;

    /** The refusal that the member gets if it gets no message. */
    private Optional<Answer> obstacle = Optional.empty();

    private ClaimRound(Poll poll, PollRound round, MessageStore store, Optional<Boolean> pollsAhead) {
        this.poll = poll;
        this.request = poll.request;
        this.round = round;
        this.store = store;
        this.pollsAhead = pollsAhead;
    }

    /** Runs rounds over {@code store}. */
    public static PollRound.Runner over(MessageStore store, Optional<Boolean> pollsAhead) {
        return (poll, round, waitNanos) -> new ClaimRound(poll, round, store, pollsAhead).run(waitNanos);
    }

    private Step<Topics, PollRound.Ending> run(long waitNanos) {
        return find(waitNanos, /* prepares= */ true)
                .then(found -> found.isEmpty()
                        ? Plan.done(PollRound.Ending.idle(waitNanos))
                        : prepare(found).then(this::claimAll));
    }

    private Step<Topics, Map<Integer, Work>> find(long waitNanos, boolean prepares) {
        Step<Topics, List<KeyFence>> reading =
                request.share() == Sharing.KEYS ? KeyFence.read(request.group(), round.lanes()) : Plan.done(List.of());
        return reading.then(read -> {
            fences = read;
            return store.find(round, this::worker, waitNanos, prepares);
        });
    }

    /** Submits the preparations, and then looks again. It does so once, since further ones can always be due. */
    private Step<Topics, Map<Integer, Work>> prepare(Map<Integer, Work> found) {
        List<Verb.Intent<Topics>> all = new ArrayList<>();
        found.forEach((log, work) ->
                work.preparations().forEach(one -> all.add(new Verb.Intent<>(Route.at(log), one))));
        return all.isEmpty()
                ? Plan.done(found)
                : Plan.each(all, one -> Plan.submit(one).recover(this::note))
                        .then(() -> find(0, /* prepares= */ false));
    }

    private Step<Topics, PollRound.Ending> claimAll(Map<Integer, Work> found) {
        return Plan.each(
                        round.logs().stream().filter(found::containsKey).toList(),
                        log -> visit(log, found.get(log)).recover(this::note))
                .then(() -> messages.isEmpty() && obstacle.isPresent()
                        ? Plan.refuse(obstacle.get())
                        : Plan.done(PollRound.Ending.of(messages)));
    }

    private Step<Topics, Answer> visit(int log, Work work) {
        if (work.lanes().isEmpty()) {
            return Plan.done(Plan.OK);
        }
        if (poll.client.isAbandoned() || isFull()) {
            List<Broker.NamedPartition> names =
                    work.lanes().stream().map(Work.Lane::name).toList();
            return Plan.ask(Route.at(log), new FindWork.PassOn(request.group(), names).asQuestion());
        }
        List<Work.Lane> lanes =
                work.lanes().stream().limit(Deliveries.BATCH_MAX).toList();
        boolean hasNew = lanes.stream().anyMatch(lane -> lane.next() < lane.end());
        Claim claim = new Claim(worker(log), lanes, request.visibleNanos(), request.autoAck(), hasNew);
        // A group that cannot grow still gets its open messages, since finishing them frees its memory.
        return Plan.submit(Route.at(log), claim)
                .recover(refusal -> Poll.isFull(refusal)
                        ? note(refusal).then(() -> Plan.submit(Route.at(log), claim.withoutNew()))
                        : Plan.refuse(refusal))
                .then(answer -> read(log, claim, Claimed.of(answer, lanes)));
    }

    private boolean isFull() {
        return messages.size() == request.limit()
                || bytes >= BYTES_WANTED
                || messages.stream().anyMatch(one -> one.alone().isPresent());
    }

    /** Only the coordinator refuses a member that has left, so in other logs it could take its own messages back. */
    private Step<Topics, Boolean> isWanted(int log, Claimed claimed) {
        if (claimed.isAlone() && !messages.isEmpty()) {
            return Plan.done(false);
        }
        return log == poll.coordinator || claimed.portions().stream().allMatch(Portion::isNew)
                ? Plan.done(true)
                : poll.isMember();
    }

    private Step<Topics, Answer> read(int log, Claim claim, Claimed claimed) {
        return isWanted(log, claimed)
                .then(isWanted ->
                        isWanted ? store.read(log, claimed.portions(), BYTES_WANTED - bytes) : Plan.done(List.of()))
                .recover(refusal -> note(refusal).map(noted -> List.of()))
                .then(read -> {
                    bytes += read.stream().mapToInt(MessageStore.Bodies::bytes).sum();
                    return new Handover(Route.at(log), claim, claimed)
                            .run(poll.client.isAbandoned() ? List.of() : read);
                })
                .map(given -> {
                    messages.addAll(given);
                    return Plan.OK;
                });
    }

    private Worker worker(int log) {
        return new Worker(
                request.group(),
                request.member(),
                log == poll.coordinator,
                request.share(),
                request.limit() - messages.size(),
                pollsAhead.orElse(round.group().predatesFormat5()),
                fences);
    }

    /** A command that came too late is no failure. */
    private Step<Topics, Answer> note(Answer refusal) {
        if (!refusal.isStale()) {
            obstacle = Optional.of(refusal);
        }
        return Plan.done(Plan.OK);
    }
}
