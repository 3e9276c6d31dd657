package io.windlass.edge.cluster.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.record.Since;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Values travel by number, and a node builds only numbered ones. */
class ValueCodecTest {
    private final Codecs codecs = new Codecs(List.of(), List.of());

    private record Unnumbered() {}

    @Test
    void everyKindArrivesEqualInBothFormats() {
        List<Object> values = Arrays.asList(
                null,
                "a",
                1L,
                2,
                true,
                0.5,
                BigInteger.TEN,
                BigDecimal.ONE,
                LocalDate.EPOCH,
                ByteBuffer.wrap(new byte[] {1}),
                Optional.empty(),
                Set.of(1),
                Map.of(1, 2),
                new TreeMap<>(Map.of(3, 4)),
                new Id128(1, 2),
                new Id128(3, 4),
                List.of(Freshness.Consistency.values()));

        assertEquals(values, codecs.decode(codecs.encode(values, 4)));
        assertEquals(values, codecs.decode(codecs.encode(values, 5)));
    }

    @Test
    void aRecordTravelsByItsNumber() {
        assertArrayEquals(id(new Sink(0).u8(20).u16(7).u8(2)), codecs.encode(new Id128(1, 2), 4));
    }

    @Test
    void anUnknownNumberCountOrKindIsRefused() {
        assertUnknown(id(new Sink(0).u8(20).u16(0)));
        assertUnknown(id(new Sink(0).u8(20).u16(7).u8(1)));
        assertUnknown(id(new Sink(0).u8(20).u16(7).u8(3)));
        assertUnknown(id(new Sink(0).u8(18)));
        assertThrows(Invariant.class, () -> codecs.encode(new Unnumbered(), 4));
    }

    @Test
    void endlessNestingIsRefused() {
        byte[] optionals = new byte[100_000];
        Arrays.fill(optionals, (byte) ValueKind.OPTIONAL);

        assertUnknown(optionals);
    }

    @Test
    void addedComponentsTravelFromTheirFormatOnAndHaveDefaultsBefore() {
        record Grown(
                long id,
                @Since(2) String name,
                @Since(6) int size,
                @Since(6) Optional<Double> share) {}
        Grown grown = new Grown(1, "a", 2, Optional.of(0.5));

        assertEquals(new Grown(1, "a", 0, Optional.empty()), relayed(grown, 5));
        assertEquals(grown, relayed(grown, 6));
    }

    private Object relayed(Record value, int format) {
        RelayedType type = RelayedType.ofRecord(1, value.getClass());
        Sink sink = new Sink(0);
        type.write(value, type.count(format), new ValueOutput(sink, codecs, format));
        Source source = new Source(sink.toBytes());
        Object read = type.read(type.count(format), new ValueInput(source, codecs));
        assertEquals(0, source.remaining());
        return read;
    }

    private static byte[] id(Sink head) {
        return head.u8(3).u64(1).u8(3).u64(2).toBytes();
    }

    private void assertUnknown(byte[] bytes) {
        assertThrows(UnknownValueException.class, () -> codecs.decode(bytes));
    }
}
