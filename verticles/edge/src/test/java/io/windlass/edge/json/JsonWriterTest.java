package io.windlass.edge.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Document;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    @Test
    void aDocumentBeyondALimitIsGivenUpEarlyAndCanBeMeasured() {
        AtomicInteger written = new AtomicInteger();
        Document row = out -> {
            written.incrementAndGet();
            out.text("value", "x".repeat(1_000));
        };
        Document page = out -> out.list("rows", Collections.nCopies(1_000, row));

        assertEquals(Optional.empty(), JsonWriter.writeUpTo(page, 20_000));
        assertTrue(written.get() < 40, written + " rows were written");
        int bytes = JsonWriter.writeUpTo(page, 2_000_000).orElseThrow().length();
        assertEquals(bytes, (double) TextSize.of(page), bytes / 100.0);
    }

    @Test
    void everyKindOfMemberIsWrittenCompactly() {
        Document inner = out -> out.number("n", 1);
        Document document = out -> {
            out.text("text", "\"\n\u00e9\ud83d\ude00");
            out.number("number", Long.MIN_VALUE);
            out.flag("flag", true);
            out.absent("absent");
            out.object("object", inner);
            out.list("list", List.of(inner, none -> {}));
            out.texts("texts", List.of("a", ""));
        };
        assertEquals(
                "{\"text\":\"\\\"\\n\u00e9\ud83d\ude00\",\"number\":-9223372036854775808,"
                        + "\"flag\":true,\"absent\":null,\"object\":{\"n\":1},"
                        + "\"list\":[{\"n\":1},{}],\"texts\":[\"a\",\"\"]}",
                JsonWriter.write(document).toString(StandardCharsets.UTF_8));
    }

    @Test
    void aLongDocumentIsWhole() {
        String text = "x".repeat(100_000);
        assertEquals(
                "{\"text\":\"" + text + "\"}",
                JsonWriter.write(out -> out.text("text", text)).toString(StandardCharsets.UTF_8));
    }
}
