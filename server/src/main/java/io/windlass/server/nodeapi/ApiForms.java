package io.windlass.server.nodeapi;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Paths and lists as the API writes them. */
public final class ApiForms {
    private ApiForms() {}

    /** The objects in a list of an answer; none if it lacks the list. */
    public static List<JsonObject> objects(JsonObject parent, String list) {
        return parent.getJsonArray(list, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    public static String accountPath(String account) {
        return "/v1/accounts/" + encoded(account);
    }

    /** A text as a part of a path or a query. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
