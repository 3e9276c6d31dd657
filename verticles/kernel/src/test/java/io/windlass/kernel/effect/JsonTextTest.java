package io.windlass.kernel.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTextTest {
    @Test
    void aTextOfAUserStaysOneText() {
        String text = JsonText.of(out -> out.text("a", "x\",\"b\":\"\\\n\u0001é"));
        assertEquals("{\"a\":\"x\\\",\\\"b\\\":\\\"\\\\\\u000a\\u0001é\"}", text);
    }

    @Test
    void documentsAndListsAreNested() {
        String text = JsonText.of(out -> {
            out.object("one", in -> in.number("n", 7));
            out.list("many", List.of(in -> in.flag("f", true), in -> {}));
            out.texts("words", List.of("a", "b"));
            out.absent("none");
            out.decimal("price", 1250, 2);
        });
        assertEquals(
                "{\"one\":{\"n\":7},\"many\":[{\"f\":true},{}],\"words\":[\"a\",\"b\"],"
                        + "\"none\":null,\"price\":12.5}",
                text);
    }
}
