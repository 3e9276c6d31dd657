package io.windlass.edge.http.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.feature.contract.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hashes of requests are logged, so each body keeps those that 0.5.0 has computed. */
class RequestPrintTest {
    private static final KeyUse WITH_ID = new KeyUse(Optional.of("transaction_id"), false, true);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'from_account':'a','to_account':'b','amount':'25.50','currency':'USD'} | | -1491478786
            {'transaction_id':'k','amount':'100','wait':'decided'} | | 1833303514
            {'transaction_id':'other','amount':'3.000'} | a=1 tag | 1664366193
            {'amount':'0.10','description':'März','metadata':{'amount':'1.0'},'x':null} | | -1677844615
            {'amount':1.50,'legs':[{'amount':'2.0'},true]} | | -101528014
            {'a':'1','a':'2'} {'b':'3'} | | -1508744004
            {'a':'1',} | | -217841647
            {} | | -1157725977
            ['a'] | | -1011731694
            """)
    void aBodyHasTheHashesOfTheLastRelease(String body, String head, int expected) {
        assertEquals(expected, print(body, head == null ? " " : head).hashCode());
    }

    @Seeds(20)
    void anEscapeChangesNoHash(long seed) {
        Random random = new Random(seed);
        List<String> names = List.of("amount", "wait", "transaction_id", "memo", "", "z");
        List<String> values = List.of("k", "1.50", "10", "2.00", ".0", "1.0x0", "null", "", "a b");
        for (int round = 0; round < 50; round++) {
            String members = Stream.generate(() -> "'%s' : '%s'"
                            .formatted(
                                    names.get(random.nextInt(names.size())), values.get(random.nextInt(values.size()))))
                    .limit(1 + random.nextInt(6))
                    .collect(Collectors.joining(",", "{", ","));
            assertEquals(print(members + "'e':'\\u0061'}", " "), print(members + "'e':'a'}", " "), members);
        }
    }

    private static List<Long> print(String body, String head) {
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return new RequestPrint(WITH_ID, "k", head, bytes, /* isLines= */ false, /* isOrder= */ true).hashes();
    }
}
