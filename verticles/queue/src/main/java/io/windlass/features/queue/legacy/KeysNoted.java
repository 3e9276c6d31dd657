package io.windlass.features.queue.legacy;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.OpenKeys;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** New messages wait for their turn in a group that shares by key. */
@Message(value = 0x08B5, format = 3)
public record KeysNoted(NoteKeys cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ConsumerGroups readers = state.readers;
        for (NoteKeys.Window window : cause.windows()) {
            if (!cause.isCoordinator()) {
                readers.retain(cause.group(), window.lane(), moment);
            }
            Progress progress =
                    readers.progress(cause.group(), state.lane(window.lane()).orElseThrow());
            OpenKeys keys = readers.spans.keys(progress);
            List<Keyed> opened = window.messages();
            if (state.deliveries.isRevised()) {
                progress = progress.disjoint();
                opened = new ArrayList<>();
                keys = keys.admit(progress, window.from(), window.to(), window.messages(), opened);
                for (Keyed one : window.messages()) {
                    // A dead letter that comes again after a reset is waiting.
                    if (one.offset() >= progress.next()) {
                        state.deliveries.remove(progress.id().at(one.offset()));
                    }
                }
            }
            progress = progress.opening(opened, Span.of(0, 0, false))
                    .given(Math.max(progress.next(), window.to()), Optional.empty());
            readers.spans.advance(progress);
            readers.spans.openKeys.put(keys.with(opened, progress, state.deliveries));
        }
    }
}
