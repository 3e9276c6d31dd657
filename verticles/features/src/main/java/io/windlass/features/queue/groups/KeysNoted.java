package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.OpenKeys;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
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
            Progress progress = readers.progress(
                    readers.group(cause.group()), state.lane(window.lane()).orElseThrow());
            List<OpenKeys.Keyed> messages = window.messages();
            int first = 0;
            for (int i = 0; i < messages.size(); i++) {
                long end = messages.get(i).offset() + 1;
                if (i + 1 == messages.size() || messages.get(i + 1).offset() > end) {
                    progress = progress.and(Span.of(messages.get(first).offset(), end, false));
                    first = i + 1;
                }
            }
            progress = progress.given(window.to(), Optional.empty());
            readers.progress.put(progress);
            readers.openKeys.put(readers.keys(progress.id()).with(messages, progress));
        }
    }
}
