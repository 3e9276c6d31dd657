package io.windlass.edge.http.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.RawClient;
import io.windlass.edge.http.ServerFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EntityTagsTest {
    private final ServerFixture server = new ServerFixture();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void tagsAreFoundInListsAndBehindTheMarkOfWeakOnes() throws Exception {
        String tag = get("").header("etag");
        assertEquals(304, get("If-None-Match: " + tag + "\r\n").status());
        assertEquals(304, get("If-None-Match: \"a\", W/" + tag + "\r\n").status());
        assertEquals(304, get("If-None-Match: *\r\n").status());
        assertEquals(200, get("If-None-Match: \"a\", W/\"b\"\r\n").status());
        assertEquals(200, get("If-Match: \"a\", " + tag + "\r\n").status());
        assertEquals(412, get("If-Match: W/" + tag + "\r\n").status());
    }

    private RawClient.Response get(String header) throws Exception {
        try (RawClient client = server.connect()) {
            return client.send("GET /openapi.json HTTP/1.1\r\nHost: x\r\n" + header + "\r\n")
                    .read();
        }
    }
}
