package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Delivers the {@link Errand errands} of a feature while this node leads its partition. Used on that loop. */
final class Errands<S> implements Wakeups.Task {
    private static final long PERIOD_NANOS = 100_000_000;

    private final NodeService service;
    private final ErrandFeature<S> feature;
    private boolean isCarrying;
    private int plans;

    private Errands(NodeService service, ErrandFeature<S> feature) {
        this.service = service;
        this.feature = feature;
    }

    static void serve(PartitionVerticle partition, NodeService service) {
        partition.schedule(wakeups -> partition.settings().features().forEach(feature -> {
            if (feature instanceof ErrandFeature<?> sender) {
                wakeups.add(sender, PERIOD_NANOS, new Errands<>(service, sender));
            }
        }));
    }

    @Override
    public void run(Partition partition, Supplier<Deadlines> deadlines) {
        List<Errand<S>> errands = isCarrying ? List.of() : feature.errands(partition.committed(feature));
        if (plans == 0) {
            for (Plan<S> plan : feature.plans(partition.committed(feature), deadlines.get())) {
                plans++;
                service.run(feature, plan, reply -> plans--);
            }
        }
        if (plans > 0 || isCarrying || !errands.isEmpty()) {
            deadlines.get().again();
        }
        if (!errands.isEmpty()) {
            carry(errands);
        }
    }

    private void carry(List<Errand<S>> errands) {
        isCarrying = true;
        List<Read<Verb.Intent<S>>> intents = new ArrayList<>();
        errands.forEach(errand -> intents.add(Read.good(new Verb.Intent<>(errand.to(), errand.command()))));
        service.submitAll(feature, intents, replies -> carried(errands, replies));
    }

    private void carried(List<Errand<S>> errands, List<Reply> replies) {
        List<Read<Verb.Intent<S>>> intents = new ArrayList<>();
        for (int i = 0; i < errands.size(); i++) {
            if (replies.get(i).isAccepted()) {
                Errand<S> errand = errands.get(i);
                intents.add(Read.good(new Verb.Intent<>(errand.from(), errand.then())));
            }
        }
        service.submitAll(feature, intents, done -> isCarrying = false);
    }
}
