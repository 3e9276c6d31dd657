package io.windlass.kernel.idempotency;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.WordRows;
import java.util.List;

/** Keeps the {@link KeyNote}s of one group. A row has a note's key, number and sequence, and soon moves to a file. */
public final class IdempotencyFeature implements SplittableFeature<Rows<long[]>> {
    public static final IdempotencyFeature MONEY = new IdempotencyFeature("money");
    public static final IdempotencyFeature LIVE = new IdempotencyFeature("live");
    public static final IdempotencyFeature QUEUE = new IdempotencyFeature("queue");
    public static final IdempotencyFeature METRICS = new IdempotencyFeature("metrics");
    public static final List<IdempotencyFeature> ALL = List.of(MONEY, LIVE, QUEUE, METRICS);

    static final int SEQUENCE = 3;

    private static final WordRows ROWS = new WordRows("idempotency-notes", SEQUENCE, SEQUENCE + 1, SEQUENCE);

    private final String group;

    private IdempotencyFeature(String group) {
        this.group = group;
    }

    /** A route's notes lie in its own group, so that they share its retention and its room. */
    public static IdempotencyFeature of(String group) {
        return ALL.stream().filter(one -> one.group.equals(group)).findFirst().orElseThrow();
    }

    @Override
    public String name() {
        return "idempotency-" + group;
    }

    @Override
    public String group() {
        return group;
    }

    @Override
    public Priority priority() {
        return equals(MONEY) ? Priority.LEDGER : Priority.NORMAL;
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(ROWS);
    }

    @Override
    public Rows<long[]> state(TableSource source) {
        return source.rows(ROWS);
    }

    @Override
    public List<MessageType<Command<Rows<long[]>>>> commands() {
        return KeyNote.TYPES;
    }

    @Override
    public List<MessageType<Event<Rows<long[]>>>> events() {
        return MessageTypes.of(KeyNote.KeyNoted.class);
    }

    @Override
    public List<Endpoint<Rows<long[]>>> endpoints() {
        return List.of();
    }

    @Override
    public Division<Rows<long[]>> division() {
        return new Division<Rows<long[]>>().copied(ROWS);
    }
}
