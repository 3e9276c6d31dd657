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

/**
 * Keeps the {@link KeyNote}s of one group's routes, which so share its retention and its room. A row has a note's key,
 * number and sequence, and soon moves to a file.
 */
public record IdempotencyFeature(String group) implements SplittableFeature<Rows<long[]>> {
    public static final IdempotencyFeature MONEY = new IdempotencyFeature("money");

    static final int SEQUENCE = 3;

    private static final WordRows ROWS = new WordRows("idempotency-notes", SEQUENCE, SEQUENCE + 1, SEQUENCE);

    @Override
    public String name() {
        return "idempotency-" + group;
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
