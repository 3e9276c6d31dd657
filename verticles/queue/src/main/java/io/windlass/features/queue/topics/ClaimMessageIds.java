package io.windlass.features.queue.topics;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Ties new ids of a spread topic to partitions in its home, so that concurrent requests cannot store one in two logs.
 */
@Message(value = 0x0827, format = 4)
public record ClaimMessageIds(Topic.Id topic, List<Claim> claims) implements QueueCommand {
    /** An id with its partition. */
    public record Claim(Id128 id, int partition) {
        /** A claim is kept like a used id, under another key. */
        Id128 key() {
            return key(id);
        }

        static Id128 key(Id128 id) {
            return new Id128(Hashes.mix(~id.high()), Hashes.mix(~id.low()));
        }
    }

    /** A send may have begun while its topic was in one log, and so have claimed nothing. */
    private static boolean areChecked(Topics state, Topic topic) {
        return Range.wasWhole(state.spreads.ranges(topic)) && state.spreads.isHome(topic);
    }

    /** The ids, and the claims that {@link #areMissing} reads. */
    static List<Id128> withClaims(Topics state, Topic topic, List<Id128> ids) {
        return areChecked(state, topic)
                ? ids.stream().flatMap(id -> Stream.of(id, Claim.key(id))).toList()
                : ids;
    }

    /** Whether a new id of a send lacks its claim, so that another log might store it too. */
    static boolean areMissing(Topics state, Topic topic, List<Send.Part> parts, Moment moment) {
        Function<Id128, Optional<SentId>> use = id -> Send.firstUse(state, topic, id, moment.timeNanos());
        return areChecked(state, topic)
                && parts.stream()
                        .anyMatch(part -> part.id()
                                .filter(id -> use.apply(id).isEmpty()
                                        && use.apply(Claim.key(id))
                                                .filter(claim -> claim.partition() == part.partition())
                                                .isEmpty())
                                .isPresent());
    }

    @Override
    public long touch(Topics state) {
        state.topics
                .find(topic)
                .ifPresent(found -> state.messageIds.need(
                        found, claims.stream().map(Claim::key).toList()));
        return 0;
    }

    @Override
    public Growth growth(Topics state) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(topic);
        if (found.isEmpty()) {
            return Outcome.refused(QueueRejection.TOPIC_NOT_FOUND);
        }
        List<Claim> fresh = new ArrayList<>();
        for (Claim claim : claims) {
            Optional<Integer> first = Send.firstUse(state, found.get(), claim.key(), moment.timeNanos())
                    .map(SentId::partition);
            if (first.isEmpty()) {
                fresh.add(claim);
            } else if (first.get() != claim.partition) {
                return Outcome.answered(
                        Answer.rejected(QueueRejection.MESSAGE_ID_TAKEN, out -> out.number("partition", first.get())));
            }
        }
        return fresh.isEmpty() ? UNCHANGED : Outcome.logged(new MessageIdsClaimed(new ClaimMessageIds(topic, fresh)));
    }

    /** Ids belong to partitions. */
    @Message(value = 0x08A7, format = 4)
    public record MessageIdsClaimed(ClaimMessageIds cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            Topic topic = state.topics.find(cause.topic).orElseThrow();
            if (state.messageIds.needsTurn(topic, moment.timeNanos())) {
                state.messageIds.turn(topic, moment.timeNanos());
            }
            cause.claims.forEach(claim -> state.messageIds.add(topic, claim.key(), claim.partition, 0, 0, moment));
        }
    }
}
