package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A batch has the same answers, byte by byte, and the same effect whether its items are packed as
 * they are read or made to records one by one.
 */
class BatchPathsProperties {
    private static final int BATCHES = 12;
    private static final List<String> LETTERS = List.of(
            "} é € 😀 \u007f \u0085 \\u00E9 \\u0000 \\ud83d\\ude00 \\ud83d \\ude00 \\n \\/ \\\\ \\\"".split(" "));

    @Seeds(60)
    void bothWaysSayAndDoTheSame(long seed) {
        compare(BatchPath.fresh(), BatchPath.fresh(), new DrawnBatches(new Random(seed)));
    }

    @Test
    void usualItemsAreNoRecords() {
        BatchPath<?> path = BatchPath.fresh();
        String body = "{\"transfers\":["
                + DrawnBatches.usual("0f8fad5b-d9cb-469f-a165-70867728950e")
                + ","
                + described("t-2", "rent") + "," + DrawnBatches.usual("t-1") + "]}";
        String answer = path.packed(body.getBytes(StandardCharsets.UTF_8));
        assertTrue(answer.contains("SUCCEEDED"), answer);
        assertEquals(0, path.unusualCount());
    }

    @Test
    void lettersBeyondAsciiAreScannedAlsoBehindAnItemOfTheGeneralReader() {
        BatchPath<?> path = BatchPath.fresh();
        String items = String.join(
                ",",
                "{\"x\":[\"}\\\"\"]}",
                described("é", "Müller 😀"),
                described("\\u20ac", "\\u20ac".repeat(200)),
                withMetadata("t-1", "ü", "\\ud83d\\ude00\\n"));

        path.packed(("{\"transfers\":[" + items + "]}").getBytes(StandardCharsets.UTF_8));

        assertEquals(1, path.unusualCount());
    }

    @Seeds(10)
    void soTheyDoWithAnyLettersAndEscapesInAnyText(long seed) {
        Random random = new Random(seed);
        BatchPath<?> records = BatchPath.fresh();
        BatchPath<?> packed = BatchPath.fresh();
        for (int batch = 0; batch < 200; batch++) {
            List<String> items = List.of(
                    described("d-" + batch, letters(random)),
                    DrawnBatches.usual(letters(random)),
                    DrawnBatches.usual("a-" + batch).replace("alice", letters(random)),
                    withMetadata("m-" + batch, letters(random), letters(random)));
            String mark = batch % 10 == 0 ? "\ufeff" : "";
            byte[] body = (mark + "{\"transfers\":" + items + "}").getBytes(StandardCharsets.UTF_8);
            if (random.nextInt(4) == 0) {
                body[random.nextInt(body.length)] = (byte) random.nextInt();
            }

            assertEquals(records.byRecords(body), packed.packed(body), new String(body, StandardCharsets.UTF_8));
            assertEquals(records.digest(), packed.digest());
        }
    }

    /** Two letters, or one as often as a limit allows, or once more. */
    private static String letters(Random random) {
        String one = LETTERS.get(random.nextInt(LETTERS.size()));
        return random.nextInt(4) == 0
                ? one.repeat(List.of(0, 64, 85, 100, 128, 200).get(random.nextInt(6)) + random.nextInt(2))
                : one + LETTERS.get(random.nextInt(LETTERS.size()));
    }

    private static String withMetadata(String id, String name, String value) {
        return "{\"metadata\":{\"" + name + "\":\"" + value + "\"},"
                + DrawnBatches.usual(id).substring(1);
    }

    @Seeds(10)
    void soTheyDoWithDescriptionsAndWithAByteChangedBehindPlainItems(long seed) {
        Random random = new Random(seed);
        List<String> texts =
                List.of("rent", "", " a ", "x".repeat(200), "x".repeat(201), "\u007f", "a\\nb", "\\\"", "Müller");
        BatchPath<?> records = BatchPath.fresh();
        BatchPath<?> packed = BatchPath.fresh();
        for (int batch = 0; batch < 100; batch++) {
            byte[] body = Stream.generate(() -> described(
                            "t-" + random.nextInt(300), texts.get(random.nextInt(1 + random.nextInt(texts.size())))))
                    .limit(4)
                    .collect(Collectors.joining(" ,\n", "{ \"transfers\": [", "]}"))
                    .getBytes(StandardCharsets.UTF_8);
            if (random.nextBoolean()) {
                body[random.nextInt(body.length)] = (byte) "{}[],:\"\\ 1".charAt(random.nextInt(10));
            }

            assertEquals(records.byRecords(body), packed.packed(body), new String(body, StandardCharsets.UTF_8));
            assertEquals(records.digest(), packed.digest());
        }
    }

    @Test
    void everyValidTransferIsDecidedPackedWhateverItsMembers() {
        List<String> valid = List.of(
                "",
                "'metadata':{},",
                "'metadata':{'z':'1','order':'A-7'},'description':'rent',",
                "'metadata':{'date':'2026-01-02'},",
                "'metadata':{'ü':'é'},",
                "'description':'Müller',",
                "'strategy':'tcc','wait':'decided',");
        List<String> invalid = List.of(
                "'metadata':{'a':1},",
                "'metadata':{'a':'1','a':'2'},",
                "'description':{'a':'b'},",
                "'metadata':'a',",
                "'metadata':{'a':'1'},'metadata':{'b':'2'},");
        BatchPath<?> records = BatchPath.fresh();
        BatchPath<?> packed = BatchPath.fresh();
        // Each kind comes once at a version with a skip link.
        int rounds = 65;
        for (int round = 0; round < rounds; round++) {
            for (String members :
                    Stream.concat(valid.stream(), invalid.stream()).toList()) {
                String item = "{" + members.replace('\'', '"')
                        + DrawnBatches.usual("order/" + packed.committed()).substring(1);
                byte[] body = ("{\"transfers\":[" + item + ",{}]}").getBytes(StandardCharsets.UTF_8);
                assertEquals(records.byRecords(body), packed.packed(body), item);
            }
        }
        assertEquals(records.digest(), packed.digest());
        assertEquals(rounds * valid.size(), packed.packedCount());
    }

    private static String described(String id, String text) {
        return "{\"description\":\"" + text + "\"," + DrawnBatches.usual(id).substring(1);
    }

    private static void compare(BatchPath<?> records, BatchPath<?> packed, DrawnBatches drawn) {
        for (int i = 0; i < BATCHES; i++) {
            byte[] body = drawn.next();
            String text = new String(body, StandardCharsets.UTF_8);
            assertEquals(records.byRecords(body), packed.packed(body), text);
            assertEquals(records.committed(), packed.committed(), text);
            assertEquals(records.digest(), packed.digest(), text);
        }
    }
}
