package io.windlass.server.chaos.year;

import static io.windlass.server.production.ProductionCluster.NODES;
import static io.windlass.server.production.ProductionCluster.OPERATOR;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A change to the nodes, made on the first business day of a month. */
enum Milestone {
    UPGRADE(3) {
        @Override
        void duringWork(Deployment deployment) throws IOException {
            deployment.upgrade();
        }
    },
    THREE_NODES(4) {
        @Override
        void duringWork(Deployment deployment) throws Exception {
            deployment.backUp(1);
            deployment.stop(1);
            deployment.addPeers();
            deployment.start();
        }
    },
    SPLIT(5) {
        @Override
        void duringWork(Deployment deployment) {
            List<Client> nodes = deployment.clients(deployment.cluster().key(OPERATOR));
            for (String group : List.of("money", "live", "queue")) {
                Splits.split(nodes.get(0), group, 2);
                nodes.forEach(node -> Splits.await(node, group, 2));
            }
        }
    },
    /** The only node that has had the data of the release loses it. */
    LOST_DISK(6) {
        @Override
        void beforeWork(Deployment deployment) throws IOException {
            deployment.loseDisk(1);
        }
    },
    /** All disks are lost. The backup comes from the node that has copied its data from the others. */
    RESTORE(7) {
        @Override
        void beforeWork(Deployment deployment) throws Exception {
            deployment.backUp(1);
            // The restore loses these writes. The campaign sends them again, and they must then count once.
            runMainFlows(deployment);
            for (int node : NODES) {
                deployment.loseDisk(node);
            }
            deployment.restore(2);
        }
    };

    private static final int OTHER_TENANT = 2;

    private final int month;

    Milestone(int month) {
        this.month = month;
    }

    static Optional<Milestone> on(BusinessDay day) {
        return Stream.of(values())
                .filter(one -> day.beginsMonth() && one.month == day.month())
                .findFirst();
    }

    void beforeWork(Deployment deployment) throws Exception {}

    /** Runs beside the day's requests, and ends with all nodes ready. */
    void duringWork(Deployment deployment) throws Exception {
        deployment.start();
    }

    /** Another tenant runs the main flows, except those that need the real calendar or leave a rule running. */
    void runMainFlows(Deployment deployment) {
        Client tenant = deployment.cluster().client(1, OTHER_TENANT).plain();
        Set<MainFlow> flows = EnumSet.complementOf(EnumSet.of(MainFlow.HOTEL, MainFlow.HOTEL_CHANGE, MainFlow.METRICS));
        flows.forEach(flow -> flow.runToEnd(tenant, "month" + month));
        flows.forEach(flow -> flow.awaitEffect(tenant, "month" + month));
    }
}
