package io.windlass.server.systems;

import io.vertx.core.Vertx;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.export.Advance;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.EventSink;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Gives a sink the events before a split once, from the heir. Its siblings wait until it has sent them, so the
 * events of one key keep their order.
 */
record HeirFirst(EventSink sink, NodeService service) implements EventSink {
    private static final long PAUSE_MILLIS = 100;

    @Override
    public void resume(Ancestry log, long noted, LongConsumer onKnown) {
        long inherited = log.publishedAfter();
        if (noted >= inherited) {
            sink.resume(log, noted, onKnown);
            return;
        }
        int heir = Lineage.in(Lineage.generation(log.partition()), log.partitionAt(inherited));
        Vertx vertx = Vertx.currentContext().owner();
        service.splits()
                .submit(ExportFeature.ONLY, heir, new Advance(number(), 0))
                .onSuccess(reply -> {
                    if (reply.isAccepted() && Advance.reached(reply.answer()) >= inherited) {
                        sink.resume(log, inherited, onKnown);
                    } else {
                        vertx.setTimer(PAUSE_MILLIS, timer -> onKnown.accept(UNKNOWN));
                    }
                });
    }

    @Override
    public int number() {
        return sink.number();
    }

    @Override
    public boolean takesBusinessEvents() {
        return sink.takesBusinessEvents();
    }

    @Override
    public void take(List<Told> notices, Consumer<Boolean> onDone) {
        sink.take(notices, onDone);
    }

    @Override
    public void lags(int partition, long events) {
        sink.lags(partition, events);
    }

    @Override
    public void stop() {
        sink.stop();
    }
}
