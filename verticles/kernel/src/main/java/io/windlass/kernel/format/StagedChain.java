package io.windlass.kernel.format;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A copy of the events of an outcome that takes several frames. The copy is logged first, so any leader can finish the
 * outcome once it has changed a row.
 *
 * <pre>
 *   ChainStaged for each part of the copy | the events | ChainEnded
 * </pre>
 */
public final class StagedChain {
    /** The last event of a chain. */
    public static final Event<Formats> END = new ChainEnded(new EndChain());

    private static final int ONLY = 1;

    private final Records<Integer, ChainProgress> progress;
    private final Records<Integer, ChainPart> parts;

    /** {@code logged} counts the events since the start of the chain. Sequences cannot, since a restore skips some. */
    record ChainProgress(int id, int parts, int logged) {
        static final RecordTable<Integer, ChainProgress> ROWS =
                RecordTable.of("chain-progress", Integer.class, ChainProgress.class);
    }

    record Piece(ByteBuffer bytes) {
        byte[] copy() {
            byte[] all = new byte[bytes.remaining()];
            bytes.get(bytes.position(), all);
            return all;
        }

        void write(Sink sink) {
            sink.longBlob(copy());
        }

        static Piece read(Source source) {
            return new Piece(ByteBuffer.wrap(source.longBlob()));
        }
    }

    record ChainPart(int index, Piece piece) {
        static final RecordTable<Integer, ChainPart> ROWS =
                RecordTable.of("chain-parts", Integer.class, ChainPart.class);
    }

    @Message(value = 0x0F03, format = 4)
    record StageChain(int parts, ChainPart part) implements RecordCommand<Formats> {
        @Override
        public Outcome<Formats> decide(Formats state, Moment moment) {
            return Outcome.logged(new ChainStaged(this));
        }
    }

    @Message(value = 0x0F83, format = 4)
    record ChainStaged(StageChain cause) implements RecordEvent<Formats> {
        @Override
        public void evolve(Formats state, Moment moment) {
            if (cause.part.index == 0) {
                state.chain().progress.put(new ChainProgress(ONLY, cause.parts, 0));
            }
            state.chain().parts.put(cause.part);
        }
    }

    @Message(value = 0x0F04, format = 4)
    record EndChain() implements RecordCommand<Formats> {
        @Override
        public Outcome<Formats> decide(Formats state, Moment moment) {
            return Outcome.logged(END);
        }
    }

    @Message(value = 0x0F84, format = 4)
    record ChainEnded(EndChain cause) implements RecordEvent<Formats> {
        @Override
        public void evolve(Formats state, Moment moment) {
            StagedChain chain = state.chain();
            for (int index = (int) chain.parts.count() - 1; index >= 0; index--) {
                chain.parts.remove(index);
            }
            chain.progress.removeIfPresent(ONLY);
        }
    }

    StagedChain(TableSource source) {
        this.progress = ChainProgress.ROWS.in(source);
        this.parts = ChainPart.ROWS.in(source);
    }

    /** The {@code count} events that stage {@code encoded}, at most 48,000 bytes each. They must begin a frame. */
    public static List<Event<Formats>> staging(byte[] encoded, int count) {
        List<Event<Formats>> events = new ArrayList<>();
        long length = encoded.length;
        for (int i = 0; i < count; i++) {
            byte[] part = Arrays.copyOfRange(encoded, (int) (length * i / count), (int) (length * (i + 1) / count));
            events.add(new ChainStaged(new StageChain(count, new ChainPart(i, new Piece(ByteBuffer.wrap(part))))));
        }
        return events;
    }

    /** Counts the events of a frame. Whoever applies a frame calls this after its last event. */
    public void endFrame(int events) {
        open().ifPresent(row -> progress.put(new ChainProgress(ONLY, row.parts, row.logged + events)));
    }

    public boolean isOpen() {
        return progress.count() > 0;
    }

    /** The number of the outcome's events that the rows show; 0 without an open chain. */
    public int applied() {
        return open().map(row -> Math.max(0, row.logged - row.parts)).orElse(0);
    }

    /** The encoded events of the outcome. */
    public byte[] copy() {
        Sink all = new Sink(1 << 16);
        for (int i = 0; i < parts.count(); i++) {
            all.raw(parts.find(i).orElseThrow().piece.copy());
        }
        return all.toBytes();
    }

    private Optional<ChainProgress> open() {
        return isOpen() ? progress.find(ONLY) : Optional.empty();
    }
}
