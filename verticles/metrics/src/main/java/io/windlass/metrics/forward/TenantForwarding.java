package io.windlass.metrics.forward;

import io.windlass.edge.json.StrictReader;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.scrape.job.RemoteWriteTarget;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.OutgoingSamples;
import io.windlass.metrics.tsdb.OutgoingSamples.Lane;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queues of one tenant: for the store of the settings, and for those of its file. Any thread but event loops. */
final class TenantForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(TenantForwarding.class);

    /** A copy of the file, by which a node that starts forwards before the log has a leader. */
    private static final String COPY = "prometheus.json";

    private final int tenant;
    private final Path directory;
    private final SampleForwarding node;
    private final Map<String, ForwardSender> senders = new ConcurrentHashMap<>();
    private Arrival memory = Arrival.uncounted();
    private String followed = "";

    TenantForwarding(int tenant, Path directory, SampleForwarding node) throws IOException {
        this.tenant = tenant;
        this.directory = directory;
        this.node = node;
        if (!node.settings.url().isEmpty()) {
            open(node.settings.destination(tenant), HttpCall.OF_SETTINGS, node.memoryOfSettings);
        }
        if (Files.exists(directory.resolve(COPY))) {
            try {
                open(node.sealing.open(tenant, COPY, Files.readString(directory.resolve(COPY))));
            } catch (IOException | RuntimeException damaged) {
                LOG.warn("{} is unreadable, and will be copied from the log again", directory.resolve(COPY));
            }
        }
    }

    Collection<ForwardSender> senders() {
        return senders.values();
    }

    /** Forwards as this {@code prometheus.yml} says, and drops the queues of other stores. */
    synchronized void follow(String file) throws IOException {
        if (file.equals(followed)) {
            return;
        }
        List<String> wanted = open(file);
        for (ForwardSender sender : senders()) {
            String name = sender.to.name();
            if (!wanted.contains(name) && !name.equals(ForwardSettings.NAME)) {
                senders.remove(name).queue.discard();
                sender.release();
            }
        }
        if (wanted.isEmpty()) {
            Files.deleteIfExists(directory.resolve(COPY));
        } else {
            Path draft = Files.writeString(
                    Files.createDirectories(directory).resolve(COPY + ".draft"), node.sealing.seal(tenant, COPY, file));
            Files.move(draft, directory.resolve(COPY), StandardCopyOption.ATOMIC_MOVE);
        }
        followed = file;
    }

    private List<String> open(String file) throws IOException {
        memory.close();
        memory = node.room.arrival(tenant);
        List<RemoteWriteTarget> all = RemoteWriteTarget.all(Section.of(StrictReader.read(file)), memory::take);
        for (RemoteWriteTarget to : all) {
            open(to, tenant, node.memoryOfFiles.ofTenant(tenant));
        }
        return all.stream().map(RemoteWriteTarget::name).toList();
    }

    private void open(RemoteWriteTarget to, int rights, MemoryPool pool) throws IOException {
        if (senders.containsKey(to.name())) {
            senders.get(to.name()).to = to;
        } else {
            ForwardQueue queue = new ForwardQueue(directory.resolve(to.name()), node.shared.lost());
            senders.put(to.name(), new ForwardSender(node.shared, queue, to, rights, pool));
        }
    }

    /** Queues a batch; throws a {@link NoRoomException} if the outside store's queue does not take it. */
    void add(SampleBatch batch, long nowMillis) {
        for (ForwardSender sender : senders()) {
            RemoteWriteTarget to = sender.to;
            boolean isOnlyCopy = node.settings.isOutside() && to.name().equals(ForwardSettings.NAME);
            if (isOnlyCopy && (isFull(sender.queue) || (sender.isBehind() && !node.room.hasDiskRoom()))) {
                throw NoRoomException.disk(
                        "the queue for the outside store is full: mend that store, or raise metrics.forward.mebibytes");
            }
            OutgoingSamples out = new OutgoingSamples(
                    to.relabeling(), to.histograms(), (lane, message) -> add(sender.queue, lane, message, isOnlyCopy));
            node.shared.lost().add(out.write(batch, nowMillis));
        }
    }

    private boolean isFull(ForwardQueue queue) {
        return queue.bytes() >= node.settings.queueBytes();
    }

    private void add(ForwardQueue queue, Lane lane, byte[] message, boolean isOnlyCopy) {
        try {
            if (!isOnlyCopy && (isFull(queue) || !node.room.hasDiskRoom())) {
                queue.dropOldest();
            }
            queue.add(lane, message);
        } catch (IOException failure) {
            if (isOnlyCopy) {
                throw NoRoomException.disk(SampleRoom.refusal(failure));
            }
            node.shared.lost().add(WriteRequest.samples(message));
        }
    }
}
