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

/** Keeps the {@link KeyNote}s of all systems. A row has a note's key, number and sequence, and soon moves to a file. */
public final class IdempotencyFeature implements SplittableFeature<Rows<long[]>> {
    /** The only instance; the class is stateless. */
    public static final IdempotencyFeature ONLY = new IdempotencyFeature();

    static final int SEQUENCE = 3;

    private static final WordRows ROWS = new WordRows("idempotency-notes", SEQUENCE, SEQUENCE + 1, SEQUENCE);

    private IdempotencyFeature() {}

    @Override
    public String name() {
        return "idempotency";
    }

    /** Only this group exists in every cluster, and keeps all its events. */
    @Override
    public String group() {
        return "money";
    }

    @Override
    public Priority priority() {
        return Priority.LEDGER;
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
