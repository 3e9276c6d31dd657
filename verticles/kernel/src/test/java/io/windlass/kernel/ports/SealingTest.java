package io.windlass.kernel.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SealingTest {
    private final Sealing old = agreed("old");
    private final String sealed = old.seal(1, "field", "hüsh");

    @Test
    void aStoredTextOpensInEveryVersion() {
        String stored = "sealed.81fcd2817f5b1fa1.ae149f7c6646fb042e51d25a.gyzD84oPtfK1Qg1LsEl3pP9nVpUV";

        assertEquals(stored, sealed);
        assertEquals("hüsh", old.open(1, "field", stored));
    }

    @Test
    void onlyTheSameSecretInTheSamePlaceSharesANonce() {
        assertEquals(sealed, old.seal(1, "field", "hüsh"));
        for (String other :
                List.of(old.seal(2, "field", "hüsh"), old.seal(1, "other", "hüsh"), old.seal(1, "field", "x"))) {
            assertNotEquals(sealed.split("[.]", -1)[2], other.split("[.]", -1)[2]);
        }
    }

    @Test
    void aTextOpensForNoOtherTenantOrFieldAndNotIfChanged() {
        assertEquals(Optional.empty(), old.tryOpen(2, "field", sealed));
        assertEquals(Optional.empty(), old.tryOpen(1, "other", sealed));
        assertEquals(Optional.empty(), old.tryOpen(1, "field", sealed + "A"));
    }

    @Test
    void theFirstKeySealsAndAllOpen() {
        Sealing both = agreed("new", "old");

        assertEquals("hüsh", both.open(1, "field", sealed));
        assertEquals(agreed("new").firstKey(), Sealing.keyOf(both.seal(1, "field", "hüsh")));
        assertEquals(
                "secrets.keys lacks the key " + old.firstKey(),
                assertThrows(MissingKeyException.class, () -> agreed("new").open(1, "field", sealed))
                        .getMessage());
    }

    @Test
    void aFieldCountsAsLockedFromAFailedUseUntilItOpens() {
        Sealing other = agreed("new");
        other.tryOpen(1, "field", sealed);
        assertEquals(0, other.lockedCount());

        assertThrows(MissingKeyException.class, () -> other.open(1, "field", sealed));
        assertEquals(1, other.lockedCount());

        other.open(1, "field", agreed("new").seal(1, "field", "again"));
        assertEquals(0, other.lockedCount());
    }

    @Test
    void aKeySealsNothingBeforeTheClusterHasAgreedOnIt() {
        assertEquals("hush", Sealing.NONE.seal(1, "field", "hush"));
        assertEquals("hush", new Sealing(List.of("old"), () -> Optional.of("")).seal(1, "field", "hush"));
        assertThrows(
                MissingKeyException.class, () -> new Sealing(List.of("old"), Optional::empty).seal(1, "field", "hush"));
        assertEquals("hush", old.open(1, "field", "hush"));
    }

    @Test
    void aUrlKeepsAllButItsPassword() {
        String url = "https://ann:hu$1sh:%40@shop.example/in?to=a@b";

        String stored = old.sealPassword(1, "url", url);

        assertTrue(stored.matches("https://ann:sealed[.][^@]*@shop.example/in[?]to=a@b"), stored);
        assertFalse(stored.contains("hu$1sh"));
        assertEquals(url, old.openPassword(1, "url", stored));
    }

    private static Sealing agreed(String... keys) {
        String first = new Sealing(List.of(keys), Optional::empty).firstKey();
        return new Sealing(List.of(keys), () -> Optional.of(first));
    }
}
