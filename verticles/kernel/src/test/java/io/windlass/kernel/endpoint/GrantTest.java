package io.windlass.kernel.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.field.Read;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantTest {
    @ParameterizedTest
    @CsvSource({
        "read, metrics:read, true",
        "read, metrics:write, false",
        "read, keys:read, false",
        "write, keys:write, false",
        "write, score, true",
        "score, leaderboards:write, false",
        "operate, keys:write, true",
        "operate, wallet:read, false",
        "keys:operate, keys:read, true",
        "keys:operate, operate, false",
        "keys:read, keys:write, false",
        "wallet:read, read, false",
        "queue:write:logs-, queue:write:logs-eu, true",
        "queue:write:logs-, queue:write:log, false",
        "queue:write:logs-, queue:write, false",
        "wallet:write:family:, wallet:write:family:ann, true"
    })
    void aGrantCoversOnlyNarrowerOnes(String held, String wanted, boolean covers) {
        assertEquals(covers, grant(held).covers(grant(wanted)));
        assertEquals(held, grant(held).text());
    }

    @ParameterizedTest
    @CsvSource({
        "wallet, system:action",
        "walet:read, the system of a grant",
        "*:read, the system of a grant",
        "wallet:raed, the action of a grant",
        "wallet:score, the action of a grant",
        "metrics:read:node_, take a prefix",
        "queue:write:, a prefix has",
        "queue:write:logs-*, a prefix has"
    })
    void aGrantThatWouldNotMeanWhatItSaysIsRefused(String text, String message) {
        String detail = ((Read.Bad<Grant>) SampleGrants.SYSTEMS.read("grants", text))
                .why()
                .detail();

        assertTrue(detail.contains(message), detail);
    }

    private static Grant grant(String text) {
        return ((Read.Good<Grant>) SampleGrants.SYSTEMS.read("", text)).value();
    }
}
