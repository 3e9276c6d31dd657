package io.windlass.kernel.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The order and width of components is a disk format. */
class RecordMessageTest {
    private static final Everything FULL = new Everything(
            true,
            -2,
            3,
            "\u00e9",
            Size.LARGE,
            LocalDate.EPOCH.plusDays(1),
            CommandId.of("x"),
            Optional.of(5),
            List.of(new Pair("a", 1), new Pair("", 2)),
            "new");

    enum Size implements StoredCode {
        @Code(3)
        SMALL,
        @Code(7)
        LARGE
    }

    enum Shared implements StoredCode {
        @Code(1)
        ONE,
        @Code(1)
        OTHER
    }

    record Pair(String left, int right) {}

    record Twice(Shared shared) {}

    record Unstored(Optional<Double> number) {}

    sealed interface Told extends RecordCommand<String> {
        @Override
        default Outcome<String> decide(String state, Moment moment) {
            return Outcome.answered(Answer.done(out -> {}));
        }
    }

    @Message(value = 9, version = 2, format = 1)
    record Everything(
            boolean flag,
            int number,
            long wide,
            String text,
            Size size,
            LocalDate date,
            CommandId id,
            Optional<Integer> possible,
            List<Pair> pairs,
            @Since(2) String later)
            implements Told {}

    @Test
    void aMessageIsItsComponentsInOrder() {
        Sink sink = new Sink(64);
        FULL.write(sink);

        assertEquals(
                "01"
                        + "feffffff"
                        + "0300000000000000"
                        + "0200c3a9"
                        + "07"
                        + "01000000"
                        + "44b026b74216712d"
                        + "f532acfba97c6201"
                        + "010078"
                        + "0105000000"
                        + "02000000"
                        + "01006101000000"
                        + "000002000000"
                        + "03006e6577",
                HexFormat.of().formatHex(sink.toBytes()));
    }

    @Test
    void aMessageIsReadAsItWasWritten() {
        Sink sink = new Sink(64);
        FULL.write(sink);

        assertEquals(FULL, types().get(1).read(new Source(sink.toBytes())));
        assertEquals(9, FULL.type());
    }

    @Test
    void anOlderMessageLacksWhatCameLater() {
        Sink sink = new Sink(64);
        FULL.write(sink);
        sink.rewind(sink.length() - 5);

        Everything read = (Everything) types().get(0).read(new Source(sink.toBytes()));

        assertEquals("", read.later());
        assertEquals(FULL.pairs(), read.pairs());
    }

    @Test
    void anUnknownStoredCodeIsAnError() {
        StoredCodes<Size> codes = StoredCodes.of(Size.class);

        assertEquals(Size.SMALL, codes.get(3));
        assertThrows(Invariant.class, () -> codes.get(0));
        assertThrows(Invariant.class, () -> codes.get(-1));
    }

    @Test
    void aDescriptionThatCannotHoldFailsByName() {
        Invariant twice = assertThrows(Invariant.class, () -> RecordKind.of(Twice.class));
        Invariant type = assertThrows(Invariant.class, () -> RecordKind.of(Unstored.class));

        assertEquals("Shared.OTHER has no code of its own in 0 to 255", twice.getMessage());
        assertEquals("Unstored.number has the type java.lang.Double", type.getMessage());
    }

    private static List<MessageType<Command<String>>> types() {
        return MessageTypes.of(Told.class);
    }
}
