package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.relay.PageOrigin;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Passes the parts of an upload to one node that has its partition. Used on the client's loop. */
final class RelayedUpload implements Page.Relayed {
    /** The longest time that a client may take for one part. */
    private static final Duration LEASE = Duration.ofMinutes(2);

    private static final Unavailable BROKEN = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "the node that was reading the file has left: send the file again");

    private final Relay relay;
    private final Feature<?> feature;
    private final PartitionVerticle partition;
    private final PageOrigin origin;
    private RelaySessions.Turn turn = RelaySessions.Turn.first();
    private Optional<RelayRun<?>> last = Optional.empty();

    RelayedUpload(Relay relay, Feature<?> feature, PartitionVerticle partition, PageOrigin origin) {
        this.relay = relay;
        this.feature = feature;
        this.partition = partition;
        this.origin = origin;
    }

    @Override
    public void next(byte[] bytes, boolean isLast, Consumer<Answer> onAnswer) {
        RelayTask<Answer> task = new Part<>(feature, origin, turn, ByteBuffer.wrap(bytes), isLast);
        turn = turn.next();
        last = Optional.of(relay.of(partition, task, onAnswer, onAnswer::accept)
                .startAt(last.map(RelayRun::node).orElse("")));
    }

    private record Open<S>(Page.Parts<S> parts, PageRequest request) implements RelaySessions.Session {
        @Override
        public long memoryBytes() {
            return parts.memoryBytes();
        }

        @Override
        public void end() {
            // It holds only memory.
        }
    }

    private record Part<S>(
            Feature<S> feature, PageOrigin origin, RelaySessions.Turn turn, ByteBuffer bytes, boolean isLast)
            implements RelayTask<Answer> {
        /** Only the last part changes anything. */
        @Override
        public boolean isRepeatable() {
            return !isLast;
        }

        @Override
        @SuppressWarnings("unchecked") // The page is one of this feature.
        public void run(Host host, ReplyWay<Answer> onResult) {
            Optional<RelaySessions.Session> known = host.sessions().take(turn);
            if (known.isEmpty() && turn.step() > 0) {
                onResult.accept(BROKEN);
                return;
            }
            PageRequest request = origin.request(host.service());
            Open<S> open = (Open<S>) known.orElseGet(
                    () -> new Open<>(((Page.PartsReader<S>) origin.page().reader()).open(request), request));
            host.questions()
                    .vertx()
                    .executeBlocking(() -> open.parts.next(copy(), isLast), false)
                    .onSuccess(reading -> onResult.attempt(() -> serve(host, open, reading, onResult)))
                    .onFailure(onResult::fail);
        }

        private byte[] copy() {
            byte[] all = new byte[bytes.remaining()];
            bytes.get(0, all);
            return all;
        }

        private void serve(Host host, Open<S> open, Page.Reading<S> reading, Consumer<Answer> onResult) {
            host.service().call(feature, reading.verb(), open.request, reply -> {
                boolean goesOn = reply.isAccepted() && !isLast;
                boolean isFull = goesOn && !host.sessions().keep(turn, open, LEASE);
                onResult.accept(isFull ? NodeReplies.FULL : reply.answer());
            });
        }
    }
}
