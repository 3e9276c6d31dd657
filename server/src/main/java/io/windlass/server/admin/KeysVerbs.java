package io.windlass.server.admin;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.TextTable;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code windlass keys}. */
@Command(name = "keys", description = "Lists, creates and ends API keys; by default it lists them.")
public final class KeysVerbs extends Subcommand {
    private static final String ALL = "/v1/keys";

    @Mixin
    private TargetOptions target;

    @Override
    protected void run() throws IOException {
        list();
    }

    @Command(name = "list", description = "Lists the keys on the log, but not those of http.keys.")
    void list() throws IOException {
        NodeApi node = target.connect(terminal());
        JsonArray keys = new JsonArray();
        String cursor = null;
        do {
            JsonObject page =
                    node.send("GET", cursor == null ? ALL : ALL + "?cursor=" + encoded(cursor), Buffer.buffer());
            keys.addAll(page.getJsonArray("keys"));
            cursor = page.getString("next_cursor");
        } while (cursor != null);
        JsonObject all = JsonObject.of("keys", keys);
        print(all, table(ApiForms.objects(all, "keys")));
    }

    @Command(name = "create", description = "Creates a key on the log, and prints it once.")
    void create(
            @Parameters(index = "0", paramLabel = "NAME", description = "a name for people") String name,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "GRANT",
                            description = "such as wallet:read or queue:write:logs-")
                    List<String> grants,
            @Option(names = "--tenant", paramLabel = "N", description = "another tenant than that of the caller")
                    Optional<Long> tenant,
            @Option(
                            names = "--expires",
                            paramLabel = "TIME",
                            description = "such as 2030-01-01T00:00:00Z; by default never")
                    Optional<OffsetDateTime> end)
            throws IOException {
        JsonObject wish = until(end).put("name", name).put("grants", grants);
        tenant.ifPresent(number -> wish.put("tenant", number));
        JsonObject key = target.connect(terminal()).send("POST", ALL, wish);
        print(key, table(List.of(key)) + "\n\n" + NewKey.SHOWN_ONCE + key.getString("key"));
        if (key.containsKey("warning")) {
            terminal().err().println(key.getString("warning"));
        }
    }

    @Command(name = "expire", description = "Ends a key, and keeps it in the list.")
    void expire(
            @Parameters(paramLabel = "KEY_ID") String id,
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            description = "such as 2030-01-01T00:00:00Z; by default at once")
                    Optional<OffsetDateTime> end)
            throws IOException {
        JsonObject key = target.connect(terminal()).send("POST", path(id) + "/expire", until(end));
        print(key, table(List.of(key)));
    }

    @Command(name = "delete", description = "Ends a key and removes it.")
    void delete(@Parameters(paramLabel = "KEY_ID") String id) throws IOException {
        print(target.connect(terminal()).send("DELETE", path(id), Buffer.buffer()), "deleted " + id);
    }

    @Command(name = "new", description = "Prints a key and its line for http.keys. Needs no node.")
    void draw(
            @Parameters(index = "0", paramLabel = "TENANT", defaultValue = NewKey.TENANT, description = "a number (0)")
                    String tenant,
            @Parameters(
                            index = "1",
                            paramLabel = "GRANTS",
                            defaultValue = NewKey.GRANTS,
                            description = "joined by + (read+write); the owner has read+write+operate")
                    String grants) {
        NewKey key = NewKey.draw(tenant, grants);
        print(JsonObject.of("key", key.secret(), "line", key.line()), key.text());
    }

    private static JsonObject until(Optional<OffsetDateTime> end) {
        return end.map(time -> JsonObject.of("expires_at", time.toInstant().toString()))
                .orElseGet(JsonObject::new);
    }

    /** Refuses a whole key, whose secret would reach the audit trail as a part of the path. */
    private static String path(String id) throws IOException {
        if (!id.matches("[0-9a-f]+")) {
            throw usage("name the key by its id, which windlass keys list shows");
        }
        return ALL + "/" + id;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String table(List<JsonObject> keys) {
        TextTable table = new TextTable("ID", "NAME", "TENANT", "EXPIRES", "GRANTS");
        for (JsonObject key : keys) {
            table.add(
                    key.getValue("key_id"),
                    key.getValue("name"),
                    key.getValue("tenant"),
                    key.getValue("expires_at"),
                    StatusText.words(key, "grants"));
        }
        return table.toString();
    }
}
