package io.windlass.server.simulation.harness;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.wallet.Names;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One process of the node, from boot to crash: its partitions behind one door. */
public final class Up {
    private final List<Life> lives;
    private final Door<?> door;
    private final boolean alone;
    private Optional<Holdings> holdings = Optional.empty();
    private boolean running = true;
    private boolean open;
    private int owed;

    Up(List<Life> lives, Door<?> door, boolean alone) {
        this.lives = lives;
        this.door = door;
        this.alone = alone;
    }

    /**
     * Records that a partition leads. A single node opens when all partitions lead and their shared
     * tables are aligned; a cluster node opens as soon as it can read.
     */
    void ready() {
        if (alone && lives.stream().allMatch(Life::isReady)) {
            door.align(all -> open = true);
        }
    }

    /** Makes it a process that has only its share of the partitions. */
    void place(Holdings own) {
        holdings = Optional.of(own);
    }

    /** Its share of the partitions, in a run with a placement. */
    public Holdings holdings() {
        return holdings.orElseThrow();
    }

    /** Its own replica of a partition, counted from 0. */
    public Optional<Life> own(int index) {
        return holdings.isPresent() ? holdings.get().own(index) : Optional.of(lives.get(index));
    }

    /** The newest sequence that has committed in the replicas that have served it a partition. */
    public long committed(int index) {
        return holdings.map(own -> own.committed(index))
                .orElseGet(() -> lives.get(index).committed());
    }

    /** The oldest event that all replicas have which have served it a partition. */
    public long oldest(int index) {
        return holdings.map(own -> own.oldest(index))
                .orElseGet(() -> lives.get(index).oldest());
    }

    public boolean isOpen() {
        if (holdings.isPresent() && !holdings.get().reachesAll()) {
            return false;
        }
        return alone
                ? open && lives.stream().noneMatch(Life::hasFailed)
                : lives.stream().allMatch(Life::canRead);
    }

    /** Whether this process runs and has an unanswered request. */
    boolean owes() {
        return owed > 0;
    }

    /** The process has not ended. */
    public boolean isRunning() {
        return running;
    }

    void end() {
        running = false;
    }

    /** The replica that serves it a partition, counted from 0; may be that of another node. */
    public Life life(int index) {
        return lives.get(index);
    }

    /** The number of splits that have led to its partitions. */
    public int generation() {
        return Lineage.generation(door.first());
    }

    /** The partition that serves a call, counted from 0. */
    public int home(Call call) {
        return Names.home(call, lives.size());
    }

    void call(Call call, Consumer<Reply> onReply) {
        SharedTable known = lives.stream()
                .map(Life::shared)
                .min(Comparator.comparingLong(SharedTable::number))
                .orElseThrow();
        owed++;
        door.call(known, call, reply -> {
            owed--;
            onReply.accept(reply);
        });
    }

    void send(Batch batch, Consumer<Map<Parcel, Told>> onPart) {
        int parts = door.send(batch, part -> {
            owed--;
            onPart.accept(part);
        });
        owed += parts;
    }
}
