package io.windlass.features.queue.legacy;

import io.windlass.features.queue.http.Poll;
import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import java.util.Optional;

/** One round of a poll in format 4: each log offers messages, and a {@link Lease} claims them. It never waits. */
public final class SpanRound {

    private final Poll poll;
    private final PollRound round;
    private final PollSource source;
    private final Handout handout;
    private boolean hasOffered;

    /** The refusal that the member gets if it gets no message. */
    private Optional<Answer> obstacle = Optional.empty();

    private SpanRound(Poll poll, PollRound round, PollSource source) {
        this.poll = poll;
        this.round = round;
        this.source = source;
        this.handout = new Handout(poll.request);
    }

    public static PollRound.Runner over(PollSource source) {
        return (poll, round, waitNanos) -> new SpanRound(poll, round, source).run(waitNanos);
    }

    private Step<Topics, PollRound.Ending> run(long waitNanos) {
        return Plan.each(round.logs(), this::collect).then(() -> {
            if (handout.messages().isEmpty() && obstacle.isPresent()) {
                return Plan.refuse(obstacle.get());
            }
            return Plan.done(hasOffered ? PollRound.Ending.of(handout.messages()) : PollRound.Ending.idle(waitNanos));
        });
    }

    private Step<Topics, Answer> collect(int log) {
        if (handout.room() == 0 || round.lanes().get(log).isEmpty()) {
            return Plan.done(Plan.OK);
        }
        return noteKeys(log)
                .recover(refusal -> Poll.isFull(refusal) || refusal.isStale() ? note(refusal) : Plan.refuse(refusal))
                .then(() -> source.collect(round, log, handout))
                .then(() -> take(log))
                .recover(this::note);
    }

    private Step<Topics, Answer> noteKeys(int log) {
        if (round.sharing() != Sharing.KEYS) {
            return Plan.done(Plan.OK);
        }
        return source.readKeys(round, log, handout.room()).then(windows -> {
            hasOffered |= !windows.isEmpty();
            return windows.isEmpty()
                    ? Plan.done(Plan.OK)
                    : Plan.submit(Route.at(log), new NoteKeys(poll.request.group(), log == poll.coordinator, windows));
        });
    }

    private Step<Topics, Answer> take(int log) {
        Optional<QueueCommand> take = handout.take(log == poll.coordinator ? poll.request.member() : "", round);
        if (take.isEmpty() || poll.client.isAbandoned()) {
            return Plan.done(Plan.OK);
        }
        hasOffered = true;
        return Plan.submit(Route.at(log), take.get()).transform(answer -> {
            if (Poll.isFull(answer) && handout.dropNew()) {
                return note(answer).then(() -> take(log));
            }
            handout.settle(answer);
            return Plan.done(answer);
        });
    }

    private Step<Topics, Answer> note(Answer refusal) {
        if (!refusal.isStale()) {
            obstacle = Optional.of(refusal);
        }
        return Plan.done(Plan.OK);
    }
}
