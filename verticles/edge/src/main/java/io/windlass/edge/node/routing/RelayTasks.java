package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.Survey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The tasks that end with one result. */
final class RelayTasks {
    private RelayTasks() {}

    /** The reply to a lookup, and its result if it has one. */
    record Found(Reply reply, Optional<Object> result) {}

    /** Lookups in one partition. */
    record Ask<S>(Feature<S> feature, List<Lookup<S, Object>> lookups, Freshness freshness)
            implements RelayTask<List<Found>> {
        @Override
        public void run(Host host, ReplyWay<List<Found>> onResult) {
            Object[] results = new Object[lookups.size()];
            List<Question<S>> questions = IntStream.range(0, results.length)
                    .<Question<S>>mapToObj(i -> lookups.get(i).into(result -> results[i] = result))
                    .toList();
            host.questions()
                    .askAll(
                            feature,
                            host.partition(),
                            questions,
                            freshness,
                            Optional.of(host.patience()),
                            replies -> onResult.accept(IntStream.range(0, results.length)
                                    .mapToObj(i -> new Found(replies.get(i), Optional.ofNullable(results[i])))
                                    .toList()));
        }

        @Override
        public boolean mayWait() {
            return lookups.stream().anyMatch(Lookup::mayWait);
        }
    }

    /** The part of one partition in a scan. */
    record Scan(Survey<?> survey, Freshness freshness) implements RelayTask<Found> {
        @Override
        public void run(Host host, ReplyWay<Found> onResult) {
            ScanRun.part(host.questions(), survey, host.partition(), freshness, onResult);
        }
    }

    /**
     * A client's whole request. The result of a success is its document, if that must keep its
     * class.
     */
    record Call<S>(Feature<S> feature, Origin origin, boolean isRepeatable) implements RelayTask<Found> {
        @Override
        @SuppressWarnings("unchecked") // The origin is that of a request to this feature.
        public void run(Host host, ReplyWay<Found> onResult) {
            Read<Origin.Call> read = origin.read(host.service());
            if (read instanceof Read.Good<Origin.Call> good) {
                host.service()
                        .call(
                                feature,
                                (Verb<S>) good.value().verb(),
                                good.value().request(),
                                reply -> onResult.accept(found(reply)));
            } else {
                onResult.accept(found(Reply.of(((Read.Bad<Origin.Call>) read).why())));
            }
        }

        private Found found(Reply reply) {
            return new Found(
                    reply,
                    origin.keepsDocument() && reply.answer() instanceof Answer.Accepted accepted
                            ? Optional.of(accepted.document())
                            : Optional.empty());
        }

        /** The reply as the node that has run the request made it. */
        static Reply reply(Found found) {
            Reply reply = found.reply;
            return found.result
                    .map(document -> new Reply(
                            new Answer.Accepted(((Answer.Accepted) reply.answer()).success(), (Document) document),
                            reply.positions(),
                            reply.replayed()))
                    .orElse(reply);
        }
    }

    /**
     * Does nothing; like every task it brings the shared tables along. The result tells whether they are fresh.
     *
     * @param version that of the caller's tables, whose change the task waits for; 0 for a caller
     *     that has none yet, and needs the newest
     */
    record AwaitTables(long version) implements RelayTask<Boolean> {
        /** Short, so that a caller soon leaves a replica that is cut off from its leader. */
        private static final long WAIT_MILLIS = 2_000;

        @Override
        public void run(Host host, ReplyWay<Boolean> onResult) {
            if (version == 0) {
                host.partition()
                        .read(
                                Freshness.NEWEST,
                                here -> onResult.accept(here.isPresent()),
                                () -> onResult.accept(false));
                return;
            }
            Vertx vertx = host.questions().vertx();
            SharedTables tables = host.service().tables();
            Runnable answer =
                    () -> onResult.accept(!host.partition().staleness().isStale());
            Runnable forget = tables.await(host.partition().settings().number(), version, answer);
            vertx.setTimer(WAIT_MILLIS, timer -> {
                forget.run();
                answer.run();
            });
        }
    }
}
