package io.windlass.kernel.field;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NameTest {
    private final FieldType<String> type = FieldTypes.name("invalid-id");

    @ParameterizedTest
    @ValueSource(strings = {"Ann Lee", "Zo\u00eb", "ann@example.org", "auth0|5f", "lb:{eu}", "game/1"})
    void namesAreKeptExactly(String name) {
        assertEquals(Read.good(name), type.read("user", name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\tb", "a\u0000", "a\u0085", "\ud83d"})
    void controlCharactersAndHalvesAreRefused(String name) {
        assertInstanceOf(Read.Bad.class, type.read("user", name));
    }

    @Test
    void theLengthIsThatInUtf8() {
        String trophy = "\ud83c\udfc6";
        assertInstanceOf(Read.Good.class, type.read("user", trophy.repeat(64)));
        assertInstanceOf(Read.Bad.class, type.read("user", trophy.repeat(64) + "a"));
        assertInstanceOf(Read.Good.class, type.read("user", "a".repeat(256)));
        assertInstanceOf(Read.Bad.class, type.read("user", "a".repeat(257)));
    }

    @Test
    void bytesThatAreNoTextAreNone() {
        assertEquals(Optional.of("\u00e9"), FieldTypes.utf8(new byte[] {(byte) 0xc3, (byte) 0xa9}));
        assertEquals(Optional.empty(), FieldTypes.utf8(new byte[] {(byte) 0xe9}));
    }
}
