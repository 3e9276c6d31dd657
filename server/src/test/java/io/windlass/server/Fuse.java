package io.windlass.server;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A feature with a bug that a test switches on: it throws when its partition asks for committed
 * state, which is behind every frame and at the end of recovery.
 */
public final class Fuse implements SharingFeature<Object> {
    private final String group;
    private final AtomicInteger failures = new AtomicInteger();
    private final List<WeakReference<Object>> states = new CopyOnWriteArrayList<>();

    /** One that works, in the partitions of a group. */
    Fuse(String group) {
        this.group = group;
    }

    /** Makes the next {@code times} calls throw. */
    public void blow(int times) {
        failures.set(times);
    }

    @Override
    public long sharedNumber(Object committed) {
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new IllegalStateException("the fuse has blown");
        }
        return 0;
    }

    @Override
    public SharedTable shared(Object committed) {
        return NOTHING_SHARED;
    }

    @Override
    public String name() {
        return "fuse-" + group;
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of();
    }

    /** The number of its states in memory; each partition there has some. */
    long states() {
        System.gc();
        return states.stream().filter(state -> state.get() != null).count();
    }

    @Override
    public Object state(TableSource source) {
        Object state = new Object();
        states.add(new WeakReference<>(state));
        return state;
    }

    @Override
    public List<MessageType<Command<Object>>> commands() {
        return List.of();
    }

    @Override
    public List<MessageType<Event<Object>>> events() {
        return List.of();
    }

    @Override
    public List<Endpoint<Object>> endpoints() {
        return List.of();
    }
}
