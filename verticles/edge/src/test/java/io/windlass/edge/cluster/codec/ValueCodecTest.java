package io.windlass.edge.cluster.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.wire.Sink;
import java.time.DayOfWeek;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A node builds only its own records from the bytes of a peer. */
class ValueCodecTest {
    private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

    private final ValueCodec codec = new Codecs(List.of(), List.of()).values();

    private record Pair(String name, Optional<Long> count) {}

    /** Notes its initialization. */
    static final class Ordinary {
        static {
            HAS_RUN.set(true);
        }
    }

    @Test
    void aRecordArrivesEqual() {
        var pairs = List.of(new Pair("a", Optional.of(1L)), new Pair("b", Optional.empty()));
        assertEquals(pairs, codec.read(codec.write(pairs)));
    }

    @Test
    void aClassOfALibraryOrOneThatIsNoRecordIsRefusedAndDoesNotRun() {
        assertUnknown(codec.write(DayOfWeek.MONDAY));
        assertUnknown(record("java.lang.ProcessBuilder", 0));
        assertUnknown(record(Ordinary.class.getName(), 0));
        assertFalse(HAS_RUN.get());
    }

    @Test
    void aRecordThatWasRenamedOrHasOtherComponentsIsRefused() {
        assertUnknown(record(Pair.class.getName() + "s", ValueCodec.fingerprint(Pair.class)));
        assertUnknown(record(Pair.class.getName(), ValueCodec.fingerprint(Pair.class) + 1));
    }

    @Test
    void endlessNestingIsRefused() {
        byte[] optionals = new byte[100_000];
        Arrays.fill(optionals, codec.write(Optional.empty())[0]);
        assertUnknown(optionals);
    }

    private byte[] record(String name, int fingerprint) {
        int kind = codec.write(new Pair("", Optional.empty()))[0];
        return new Sink(256).u8(kind).u16(0).text(name).u32(fingerprint).toBytes();
    }

    private void assertUnknown(byte[] bytes) {
        assertThrows(ValueCodec.UnknownValueException.class, () -> codec.read(bytes));
    }
}
