package io.windlass.edge.http.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultSchemaTest {
    @Test
    void aMemberThatMayBeNullSaysSo() {
        Result guest = Result.of(Member.of("name", Shapes.text("Ann")));

        ObjectNode schema = ResultSchema.of(
                Result.of(
                        Member.of("state", Shapes.words(List.of("on", "off"))).orNull(),
                        Member.of("guest", new Result.One(guest)).orNull()),
                "Room",
                new Schemas(Schemas.object()));

        assertEquals(
                "[\"string\",\"null\"]", schema.at("/properties/state/type").toString());
        assertEquals(
                "[\"on\",\"off\",null]", schema.at("/properties/state/enum").toString());
        assertEquals(
                "[{\"$ref\":\"#/components/schemas/RoomGuest\"},{\"type\":\"null\"}]",
                schema.at("/properties/guest/anyOf").toString());
    }
}
