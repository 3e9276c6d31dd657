package io.windlass.server.replica;

import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.LoopVerticle;
import io.windlass.edge.node.hosting.RaftVerticle;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The threads that replicas share. Their number follows the processors. Each group has its own, so the large frames of
 * the queue do not hold up money. Used on the loop of the node's partitions.
 */
public final class ReplicaThreads {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final int RAFT_THREADS = Math.max(1, PROCESSORS / 4);

    /** These wait for the disk more than they compute. */
    private static final int READING_THREADS = Math.max(4, PROCESSORS);

    private final Vertx vertx;
    private final Function<String, RaftVerticle> raftMaker;
    private final Map<String, RaftVerticle> raft = new HashMap<>();
    private final Map<String, LoopVerticle> reading = new HashMap<>();

    /** The threads of one replica. */
    public record Assigned(RaftVerticle raft, LoopVerticle.Share reader, LoopVerticle.Share history) {}

    /** Each thread starts with its first replica, and runs until Vert.x closes. */
    public ReplicaThreads(Vertx vertx, Function<String, RaftVerticle> raftMaker) {
        this.vertx = vertx;
        this.raftMaker = raftMaker;
    }

    /** A partition always gets the same threads. */
    public Assigned assign(String group, int partition) {
        int index = partition - 1;
        String suffix = group + "-" + index % READING_THREADS;
        return new Assigned(
                raft.computeIfAbsent(group + "-" + index % RAFT_THREADS, name -> deployed(raftMaker.apply(name))),
                share("reader-" + suffix),
                share("history-" + suffix));
    }

    /** The directories of the logs that may have used a journal, on a machine with any number of processors. */
    public static List<String> logs(String journal, List<Integer> partitions) {
        return partitions.stream()
                .filter(number -> journal.startsWith(GroupKind.having(number).groupName() + "-"))
                .map(number -> PartitionFiles.log(number).directory())
                .toList();
    }

    private LoopVerticle.Share share(String name) {
        return reading.computeIfAbsent(name, any -> deployed(new LoopVerticle(name))).new Share();
    }

    private <T extends LoopVerticle> T deployed(T thread) {
        vertx.deployVerticle(thread);
        return thread;
    }

    public void renewJournals() {
        raft.values().forEach(RaftVerticle::renewJournal);
    }
}
