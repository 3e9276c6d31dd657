package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All HTTP endpoints of the queue. */
public final class QueueEndpoints {
    private QueueEndpoints() {}

    public static List<Endpoint<Topics>> all(Unpacker unpacker, Spreading spread, Optional<Boolean> pollsAhead) {
        return Stream.of(
                        TopicEndpoints.all(unpacker, spread),
                        GroupEndpoints.all(ClaimRound.over(new LogStore(unpacker), pollsAhead), spread),
                        LetterEndpoints.all(unpacker, spread))
                .flatMap(List::stream)
                .toList();
    }
}
