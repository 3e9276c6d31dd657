package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.stream.Stream;

/** All HTTP endpoints of the queue. */
public final class QueueEndpoints {
    private QueueEndpoints() {}

    public static List<Endpoint<Topics>> all(Unpacker unpacker, boolean spreads) {
        return Stream.of(
                        TopicEndpoints.all(unpacker, spreads),
                        GroupEndpoints.all(unpacker),
                        LetterEndpoints.all(unpacker))
                .flatMap(List::stream)
                .toList();
    }
}
