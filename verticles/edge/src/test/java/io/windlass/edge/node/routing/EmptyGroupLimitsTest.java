package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.windlass.base.client.Await;
import io.windlass.edge.http.CounterFeature;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Finding;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads of a group that no node has created meet no partition, and so none of its limits. */
class EmptyGroupLimitsTest {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context loop = vertx.getOrCreateContext();
    private final NodeService service = new NodeService(vertx, new SystemClock());
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void searchesForTheGroupAreBounded() {
        open(Promise.<List<Integer>>promise().future());

        ask(new CounterFeature(), HostedGroups.SEARCHES_MAX + 1);

        assertOneRefusal();
    }

    @Test
    void readsOfOtherStoresAreBounded() {
        open(Future.succeededFuture(List.of(1)));

        ask(new CounterFeature(), EmptyGroups.READS_MAX + 1);

        assertOneRefusal();
    }

    private void open(Future<List<Integer>> numbers) {
        service.whenMissing(new GroupFounder() {
            @Override
            public void found(String group) {}

            @Override
            public Future<List<Integer>> unfounded(String group) {
                return numbers;
            }
        });
        service.open();
    }

    /** Asks questions of a store that never answers. */
    private <S> void ask(Feature<S> feature, int count) {
        Plan<S> plan = new Verb.Inquiry<S>(Route.at(0), (rows, now) -> new Finding.Later<>(onAnswer -> {}))::begin;
        loop.runOnContext(now -> IntStream.range(0, count).forEach(one -> service.run(feature, plan, replies::add)));
    }

    private void assertOneRefusal() {
        Await.until(() -> !replies.isEmpty());
        assertInstanceOf(Unavailable.class, replies.element().answer());
        assertEquals(1, replies.size());
    }
}
