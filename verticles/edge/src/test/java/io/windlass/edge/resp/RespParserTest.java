package io.windlass.edge.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespParserTest {
    private final List<List<String>> requests = new ArrayList<>();
    private final RespParser parser = new RespParser((words, bytes) -> requests.add(words));

    @Seeds(50)
    void requestsAreReadHoweverTheyAreCut(long seed) throws Exception {
        Random random = new Random(seed);
        List<List<String>> sent = new ArrayList<>();
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            List<String> words = words(random);
            sent.add(words);
            all.append(random.nextInt(4) == 0 ? line(words, random) : array(words));
        }
        byte[] bytes = all.toString().getBytes(StandardCharsets.ISO_8859_1);
        for (int from = 0; from < bytes.length; ) {
            int to = Math.min(bytes.length, from + 1 + random.nextInt(40));
            parser.feed(Arrays.copyOfRange(bytes, from, to));
            from = to;
        }
        assertEquals(sent, requests);
        assertEquals(0, parser.heldBytes());
    }

    @Test
    void emptyRequestsAreNone() throws Exception {
        parser.feed("*0\r\n\r\n  \r\nPING\r\n".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(List.of(List.of("PING")), requests);
    }

    @Test
    void wordsInQuotesMayHaveSpaces() throws Exception {
        String line = "ZADD chess 1 \"Ann \\\"A\\\" \\xc3\\xa9\" 2 'O\\'Neil' \"\"\r\n";
        parser.feed(line.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(List.of(List.of("ZADD", "chess", "1", "Ann \"A\" \u00c3\u00a9", "2", "O'Neil", "")), requests);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*x\r\n",
                "ZADD chess 1 \"Ann\r\n",
                "ZADD chess 1 \"Ann\"Lee\r\n",
                "*-1\r\n",
                "*\r\n",
                "*99999999999\r\n",
                "*1\r\n+OK\r\n",
                "*1\r\n$\r\n\r\n",
                "*1\r\n$-1\r\n",
                "*1\r\n$5000000\r\n"
            })
    void whatIsNoRequestEndsTheConnection(String bytes) {
        assertThrows(RespParser.BrokenException.class, () -> parser.feed(bytes.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void aRequestThatNeverEndsIsNotKept() {
        byte[] argument = ("$50000\r\n" + "x".repeat(50_000) + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        assertThrows(RespParser.BrokenException.class, () -> {
            parser.feed("*1000\r\n".getBytes(StandardCharsets.ISO_8859_1));
            for (int i = 0; i < 1_000; i++) {
                parser.feed(argument);
                assertTrue(parser.heldBytes() <= RespParser.REQUEST_BYTES_MAX);
            }
        });
    }

    private static List<String> words(Random random) {
        return random.ints(1 + random.nextInt(5), 1, 1_000)
                .mapToObj(number -> number % 7 == 0 ? "\u00e9" + number : "w" + number)
                .toList();
    }

    /** As telnet ends it, or a file. */
    private static String line(List<String> words, Random random) {
        return String.join("  ", words) + (random.nextBoolean() ? "\r\n" : "\n");
    }

    private static String array(List<String> words) {
        StringBuilder all = new StringBuilder("*" + words.size() + "\r\n");
        for (String word : words) {
            int length = word.getBytes(StandardCharsets.ISO_8859_1).length;
            all.append("$").append(length).append("\r\n").append(word).append("\r\n");
        }
        return all.toString();
    }
}
