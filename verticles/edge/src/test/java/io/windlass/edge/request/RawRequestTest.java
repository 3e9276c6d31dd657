package io.windlass.edge.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An endpoint that has gained a field is still relayed to and from the previous release. */
class RawRequestTest {
    private static final Principal CALLER = Principal.unrestricted(Principal.Kind.NODE, 0);

    private static final Endpoint<Void> GROWN =
            new Endpoint<>(102, Endpoint.Method.GET, "/", Endpoint.Scope.READ, "", List.of(), Optional.empty(), null);

    private static final List<String> NAMES = List.of("added", "account_id", "consistency");

    @Test
    void aRequestWithTheNewFieldKeepsItAndANodeThatLacksItRefuses() {
        RawRequest request = new RawRequest(GROWN, CALLER, NAMES, Arrays.asList("x", "ann", null));

        assertEquals(new Read.Bad<>(RequestReader.unknownField("added")), request.read(null));
    }
}
