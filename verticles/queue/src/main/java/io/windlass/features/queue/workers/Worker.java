package io.windlass.features.queue.workers;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import java.util.List;

/**
 * A member that asks one log for messages.
 *
 * @param isCoordinator whether that log has the members of the group
 * @param limit the most messages that it takes
 * @param pollsAhead whether it gets later messages of its partition while it holds earlier ones. Programs of 0.4.0 may
 *     rely on that, but after a lost answer it breaks the order
 * @param fences those of its topics, if it shares by key
 */
public record Worker(
        Group.Id group,
        String member,
        boolean isCoordinator,
        Sharing share,
        int limit,
        boolean pollsAhead,
        List<KeyFence> fences) {
    KeyFence fence(String topic) {
        return fences.stream()
                .filter(one -> one.topic().equals(topic))
                .findFirst()
                .orElseGet(() -> new KeyFence(topic, Integer.MAX_VALUE, List.of()));
    }

    long holder() {
        return Delivery.holderOf(member);
    }

    Take take(List<Portion> portions, long visibleNanos) {
        return new Take(group, isCoordinator ? member : "", portions, visibleNanos);
    }
}
