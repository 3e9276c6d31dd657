package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Returns dead letters to their groups for redelivery.
 *
 * @param reason free text for the audit trail
 * @param letters the dead letters found when the request was read
 */
@Message(value = 0x0813, format = 2)
public record Redrive(Topic.Id topic, String reason, List<Delivery.Id> letters) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Map<Progress.Id, Integer> room = new HashMap<>();
        List<Delivery.Id> back = letters.stream()
                .filter(id -> state.deliveries.dead(id).isPresent())
                .filter(id -> isTaken(state, id.progress(), room))
                .toList();
        Redriven event = new Redriven(this, back);
        return back.isEmpty() ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
    }

    /** Reserves capacity for one open message; returns false if the group is gone or full. */
    private static boolean isTaken(Topics state, Progress.Id id, Map<Progress.Id, Integer> room) {
        int left = room.computeIfAbsent(id, one -> room(state, one));
        room.put(id, left - 1);
        return left > 0;
    }

    /** The number of dead letters that a group can take back in a lane at once. Only spans and resets limit it. */
    public static int room(Topics state, Progress.Id id) {
        return state.readers
                .progress
                .find(id)
                .filter(found -> !state.deliveries.open.wouldCloseRedriven(found))
                .map(Progress::room)
                .orElse(0);
    }
}
