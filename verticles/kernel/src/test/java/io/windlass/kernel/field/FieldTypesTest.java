package io.windlass.kernel.field;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class FieldTypesTest {
    @Test
    void aWholeNumberMayHaveAFractionOfZero() {
        FieldType<Long> score = FieldTypes.whole(0, 1_000);
        assertEquals(Read.good(120L), score.read("score", new BigDecimal("120.0")));
        assertInstanceOf(Read.Bad.class, score.read("score", new BigDecimal("120.5")));
        assertInstanceOf(Read.Bad.class, score.read("score", new BigDecimal("1e999999999")));
    }

    @Test
    void aNumberInPlaceOfAStringIsRefusedForItsType() {
        FieldType<String> fee = FieldTypes.text("^[0-9.]+$", 5, "invalid-fee");
        assertEquals(
                Read.bad("invalid-fee", "fee", "fee must be a string, in quotes, and must match ^[0-9.]+$"),
                fee.read("fee", new BigDecimal("2.5")));
        assertEquals(Read.bad("invalid-fee", "fee", "fee must match ^[0-9.]+$"), fee.read("fee", "2,5"));

        FieldType<String> id = FieldTypes.token("0-9", "0-9", 1, 5, "invalid-id");
        String detail =
                assertInstanceOf(Read.Bad.class, id.read("id", 7L)).why().detail();
        assertTrue(detail.startsWith("id must be a string, in quotes"), detail);
    }
}
