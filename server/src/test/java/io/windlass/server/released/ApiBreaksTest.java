package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants changes in the released document, and checks which of them count as breaks. */
class ApiBreaksTest {
    private static final String POST = "/paths/~1v1~1transfers/post/";
    private static final String REQUEST = "/components/schemas/PostWalletBalanceTransferRequest/";
    private static final String ANSWER = "/components/schemas/WalletBalanceTransferAnswer/";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/paths/~1v1~1holds | | /v1/holds is gone",
                POST + "responses/202 | | 202 is gone",
                POST + "responses/200/headers/Windlass-Position | | Windlass-Position is gone",
                POST + "parameters | | header:Idempotency-Key is gone",
                POST + "parameters/0/required | true | Idempotency-Key is required",
                POST + "x-windlass-number | 999 | another x-windlass-number",
                "/components/responses/wallet-422/x-windlass-codes | [] | source-frozen is gone",
                REQUEST + "properties/description | | description is gone",
                REQUEST + "properties/description/maxLength | 1 | narrower maxLength",
                REQUEST + "properties/amount/pattern | \"^1$\" | amount has another pattern",
                REQUEST + "properties/amount/type | \"integer\" | amount type string is gone",
                REQUEST + "properties/strategy/enum | [\"saga\"] | value tcc is gone",
                REQUEST + "required | [\"description\"] | requires description",
                ANSWER + "properties/to_balance | | to_balance is gone",
                ANSWER + "properties/time/type | [\"string\",\"null\"] | time has another type",
                ANSWER + "required | [] | required status is gone"
            })
    void aBreakIsFound(String pointer, String value, String expected) throws IOException {
        List<String> breaks = breaksAfter(pointer, value);
        assertTrue(breaks.stream().anyMatch(one -> one.contains(expected)), breaks::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/paths/~1v1~1new | {}",
                POST + "summary | \"Another text\"",
                REQUEST + "properties/note | {\"type\":\"string\"}",
                REQUEST + "properties/description/maxLength | 100000",
                REQUEST + "required | []",
                ANSWER + "properties/fee | {\"type\":\"string\"}"
            })
    void anAdditionIsNoBreak(String pointer, String value) throws IOException {
        assertEquals(List.of(), breaksAfter(pointer, value));
    }

    /** Sets a member of the released document, or removes it if {@code value} is null. */
    private static List<String> breaksAfter(String pointer, String value) throws IOException {
        JsonNode released = ApiBreaks.releasedDocument(Release.FORMAT_2);
        JsonNode changed = released.deepCopy();
        JsonPointer place = JsonPointer.compile(pointer);
        ObjectNode parent = (ObjectNode) changed.at(place.head());
        if (value == null) {
            parent.remove(place.last().getMatchingProperty());
        } else {
            parent.set(place.last().getMatchingProperty(), new ObjectMapper().readTree(value));
        }
        return ApiBreaks.between(released, changed);
    }
}
