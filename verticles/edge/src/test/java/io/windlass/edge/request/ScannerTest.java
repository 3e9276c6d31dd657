package io.windlass.edge.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonScanner;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.ItemTexts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scanner agrees with Jackson on every object that it takes. */
class ScannerTest {
    private static final List<Field<?>> FIELDS = Stream.of("a", "ab", "c", "d")
            .<Field<?>>map(name -> Field.optional(name, FieldTypes.words(200), ""))
            .toList();
    private static final BodyFields BODY = BodyFields.ofBody(FIELDS);

    @Test
    void anObjectWithAnyByteChangedIsScannedAsItIsParsed() {
        byte[] plain = ("{\"ab\" : \"0123456789 abcdefgh\",\n\t\"c\":\"\",\"d\":{\"k\":\"v\" ,\"l\":\"\"},"
                        + "\"a\":\"!#[]~é€😀\\u00e9\\n\\ud83d\\ude00\"}")
                .getBytes(StandardCharsets.UTF_8);
        assertTrue(compare(plain));

        for (int at = 0; at < plain.length; at++) {
            compare(Arrays.copyOf(plain, at));
            byte[] changed = plain.clone();
            for (int value = 0; value < 256; value++) {
                changed[at] = (byte) value;
                compare(changed);
            }
        }
    }

    static boolean compare(byte[] bytes) {
        JsonScanner in = new JsonScanner(bytes);
        ItemTexts texts = new ItemTexts(FIELDS.size(), 1);
        texts.begin();
        if (!BODY.scan(in, texts)) {
            return false;
        }
        Map<String, Object> members = new HashMap<>();
        for (int field = 0; field < FIELDS.size(); field++) {
            if (texts.isSet(field)) {
                members.put(FIELDS.get(field).name(), texts.text(0, field));
            }
        }
        texts.object().ifPresent(one -> members.put(FIELDS.get(one.field()).name(), one.members()));
        assertEquals(JsonReader.read(Arrays.copyOf(bytes, in.position())), Read.good(members));
        return true;
    }
}
