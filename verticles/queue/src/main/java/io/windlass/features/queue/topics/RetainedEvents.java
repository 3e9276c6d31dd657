package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.table.Cut;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The events that the queue reads back: those with a retained batch, and nodes of indexes. */
public record RetainedEvents(RetainedMessages messages) implements NeededEvents<Topics> {
    public static NeededEvents<Topics> in(Cut cut) {
        return new RetainedEvents(new RetainedMessages(cut));
    }

    @Override
    public void forEachRange(Consumer<EventRange> reader) {
        messages.forEachRange(reader);
    }

    @Override
    public boolean contains(Event<Topics> event, long sequence) {
        if (event instanceof IndexStored stored) {
            return messages.has(stored.cause().lane(), stored.made().node().end(), sequence);
        }
        if (event instanceof AppendFragment.FragmentAppended fragment) {
            return messages.hasFragments(fragment.id());
        }
        if (event instanceof BatchEvent holder) {
            return holder.isRetained(messages, sequence);
        }
        return event instanceof Sent sent
                && IntStream.range(0, sent.puts().size()).anyMatch(part -> contains(sent, part, sequence));
    }

    @Override
    public Map<String, Set<Long>> scopes() {
        return messages.idGenerations();
    }

    private boolean contains(Sent sent, int part, long sequence) {
        Topic.Id topic = sent.cause().topic();
        Sent.Put put = sent.puts().get(part);
        if (!put.isNew()) {
            return false;
        }
        if (put.offset() == SentId.DELAYED) {
            return messages.hasDelayed(topic, put.partition(), sequence);
        }
        long end = put.offset() + sent.cause().parts().get(part).batch().count();
        return messages.hasBatch(topic, put.partition(), end, sequence);
    }
}
