package io.windlass.edge.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Document;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of replies, as the specification of the protocol has them. */
class RespWriterTest {
    private static final Document RANKED = out -> {
        out.text("member", "u1");
        out.number("score", 120);
    };

    @Test
    void oneValueComesByItself() {
        assertEquals(":7\r\n", written(2, out -> out.number("rank", 7)));
        assertEquals("$3\r\n120\r\n", written(2, out -> out.number("score", 120)));
        assertEquals(",120\r\n", written(3, out -> out.number("score", 120)));
        assertEquals("$3\r\n\u00c3\u00a91\r\n", written(2, out -> out.text("name", "\u00e91")));
    }

    @Test
    void numbersOfEveryLengthAndSignAreWrittenWhole() {
        for (long power = 1, digits = 1; digits <= 19; power *= 10, digits++) {
            for (long number : new long[] {power, power - 1, -power, Long.MIN_VALUE + power - 1}) {
                String text = Long.toString(number);
                assertEquals(":" + text + "\r\n", written(2, out -> out.number("rank", number)));
                assertEquals(
                        "$" + text.length() + "\r\n" + text + "\r\n", written(2, out -> out.number("score", number)));
            }
        }
    }

    @Test
    void severalValuesAreAnArray() {
        assertEquals("*2\r\n$2\r\nu1\r\n$3\r\n120\r\n", written(2, RANKED));
    }

    @Test
    void listsAreFlatBeforeVersionThree() {
        Document list = out -> out.list("members", List.of(RANKED, RANKED));
        String second = "$2\r\nu1\r\n$3\r\n120\r\n";
        assertEquals("*4\r\n" + second + second, written(2, list));
        String third = "*2\r\n$2\r\nu1\r\n,120\r\n";
        assertEquals("*2\r\n" + third + third, written(3, list));
        assertEquals("*0\r\n", written(2, out -> out.list("members", List.of())));
    }

    @Test
    void nothingHasAFormOfItsOwn() {
        assertEquals("$-1\r\n", written(2, out -> out.absent("score")));
        assertEquals("*-1\r\n", written(2, out -> out.absent("pair")));
        assertEquals("_\r\n", written(3, out -> out.absent("score")));
    }

    @Test
    void anErrorStaysOneLine() {
        Sink out = new Sink(1);
        new RespWriter(out, RespWriter.RESP2).error("ERR one\r\ntwo");
        assertEquals("-ERR one two\r\n", new String(out.toBytes(), StandardCharsets.ISO_8859_1));
    }

    private static String written(int version, Document document) {
        Sink out = new Sink(1);
        new RespWriter(out, version).document(document);
        return new String(out.toBytes(), StandardCharsets.ISO_8859_1);
    }
}
