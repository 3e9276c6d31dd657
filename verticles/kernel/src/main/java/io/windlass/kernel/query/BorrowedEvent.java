package io.windlass.kernel.query;

import io.windlass.kernel.ports.FileMapping;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.rule.Event;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** An event whose buffers may be slices of a {@link FileMapping}, with the rules for those. */
public interface BorrowedEvent {
    /**
     * Verifies the event, and runs {@code reader}. Only the two arguments may touch the event's buffers.
     *
     * @param check spares the checksum of the whole frame if it passes
     * @return empty if the bytes are damaged or gone, which {@link LoggedEvents#readOn} then reports
     */
    <T> Optional<T> read(Check check, Function<Event<?>, T> reader);

    /** Whether one slice of the event's buffers may be kept until {@code lease} is closed. Call it within a read. */
    boolean tryHold(MappingLease lease);

    /** Verifies the part of an event that a reader needs, by a checksum that this part carries. */
    @FunctionalInterface
    interface Check {
        Check NONE = (event, crc32c) -> false;

        boolean passes(Event<?> event, ToIntFunction<ByteBuffer> crc32c);
    }

    /** A verified event on the heap; {@code mayBeKept} if the memory of its frame is bounded otherwise. */
    record InHeap(Event<?> event, boolean mayBeKept) implements BorrowedEvent {
        @Override
        public <T> Optional<T> read(Check check, Function<Event<?>, T> reader) {
            return Optional.of(reader.apply(event));
        }

        @Override
        public boolean tryHold(MappingLease lease) {
            return mayBeKept;
        }
    }
}
