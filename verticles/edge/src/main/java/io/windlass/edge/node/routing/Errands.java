package io.windlass.edge.node.routing;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Delivers commands from partitions that this node leads to other partitions; see {@link Errand}.
 * Used on one event loop.
 */
final class Errands {
    private static final long PERIOD_MILLIS = 100;

    private final NodeService service;
    private final Function<Feature<?>, List<PartitionVerticle>> partitions;

    private Errands(NodeService service, Function<Feature<?>, List<PartitionVerticle>> partitions) {
        this.service = service;
        this.partitions = partitions;
    }

    /** Starts polling for errands several times a second. */
    static void begin(
            Vertx vertx,
            List<Feature<?>> features,
            NodeService service,
            Function<Feature<?>, List<PartitionVerticle>> partitions) {
        Errands errands = new Errands(service, partitions);
        features.forEach(feature -> errands.begin(vertx, feature));
    }

    private <S> void begin(Vertx vertx, Feature<S> feature) {
        Round<S> round = new Round<>(feature);
        vertx.setPeriodic(PERIOD_MILLIS, timer -> round.begin());
    }

    /** One poll of all partitions of a feature; the next starts only after it has completed. */
    private final class Round<S> {
        private final Feature<S> feature;
        private int open;

        Round(Feature<S> feature) {
            this.feature = feature;
        }

        void begin() {
            if (open > 0) {
                return;
            }
            for (PartitionVerticle partition : partitions.apply(feature)) {
                if (partition.leadership().isHere()) {
                    look(partition);
                }
            }
        }

        private void look(PartitionVerticle partition) {
            Context home = Vertx.currentContext();
            boolean isAsked = partition.send(here -> {
                List<Errand<S>> errands = feature.errands(here.committed(feature));
                home.runOnContext(nothing -> carry(errands));
            });
            open += isAsked ? 1 : 0;
        }

        private void carry(List<Errand<S>> errands) {
            if (errands.isEmpty()) {
                open--;
                return;
            }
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
            service.submitAll(feature, intents, done -> open--);
        }
    }
}
