package io.windlass.metrics.alerting;

import io.vertx.core.Context;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.effect.RoundCall;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Reads and changes what {@code metrics.alertstore} keeps. Its callers are workers, which may wait.
 */
final class Entries {

    /** Kinds of entries. */
    enum Kind {
        RULES,
        RECEIVER,
        ROUTE,
        INHIBITION,
        SILENCE,
        ALERT,
        GROUP,
        MESSAGE,
        SCRAPE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Another text for an entry.
     *
     * @param text empty if the entry is to go
     */
    record Change(Kind kind, String name, String text) {}

    /** Entries of a tenant as they were at one version. */
    record Snapshot(long version, Map<Kind, Map<String, String>> texts) {
        Map<String, String> of(Kind kind) {
            return texts.getOrDefault(kind, Map.of());
        }
    }

    /** The longest text that the log takes for an entry. */
    static final int TEXT_CHARS_MAX = 20_000;

    private static final int CONFLICT = 409;
    private static final int READS_MAX = 10;
    private static final int WAIT_SECONDS = 20;

    /** The changes that one command takes. */
    static final int AT_ONCE = 20;

    private final Outside node;
    private final Context context;

    /**
     * Entries of this node.
     *
     * @param context an event loop, from which the node is asked
     */
    Entries(Outside node, Context context) {
        this.node = node;
        this.context = context;
    }

    /** Whether nobody has changed the entries of a tenant since a version. */
    boolean isNewest(int tenant, long version) {
        return call(
                        tenant,
                        "POST " + RoundCall.CHANGES,
                        out -> write(out, Optional.of(version), List.of()))
                .isSuccess();
    }

    /** The newest entries. Pages are read anew if somebody changes them meanwhile. */
    Snapshot load(int tenant) {
        for (int i = 0; i < READS_MAX; i++) {
            Optional<Snapshot> read = read(tenant);
            if (read.isPresent()) {
                return read.get();
            }
        }
        throw AlertingException.unavailable("the alerts change too quickly: ask again");
    }

    private Optional<Snapshot> read(int tenant) {
        Map<Kind, Map<String, String>> texts = new EnumMap<>(Kind.class);
        long version = -1;
        long place = 0;
        while (true) {
            // A follower's own copy may lack a change that was just acknowledged.
            String request = "GET " + RoundCall.ENTRIES + "/" + place + "?consistency=strong";
            CallResult page = call(tenant, request, out -> {});
            long current = page.members().number("version").orElse(0L);
            if (version >= 0 && current != version) {
                return Optional.empty();
            }
            version = current;
            List<?> entries =
                    page.members().values().get("entries") instanceof List<?> list
                            ? list
                            : List.of();
            if (entries.isEmpty()) {
                return Optional.of(new Snapshot(version, texts));
            }
            for (Object one : entries) {
                Map<?, ?> entry = (Map<?, ?>) one;
                Kind kind = Kind.valueOf(((String) entry.get("kind")).toUpperCase(Locale.ROOT));
                texts.computeIfAbsent(kind, first -> new TreeMap<>())
                        .put((String) entry.get("name"), (String) entry.get("text"));
                place = Math.max(place, (Long) entry.get("place") + 1);
            }
        }
    }

    /** Changes entries whatever the version is. */
    void change(int tenant, Change change) {
        change(tenant, Optional.empty(), List.of(change));
    }

    /** Changes an entry whatever the version is, without waiting. Any thread may call it. */
    void submit(int tenant, Change change, Consumer<CallResult> onResult) {
        Document body = out -> write(out, Optional.empty(), List.of(change));
        NodeCall call = new NodeCall(tenant, "POST " + RoundCall.CHANGES, body);
        context.runOnContext(nothing -> node.send(call, onResult));
    }

    /**
     * Changes entries.
     *
     * @param version on which the changes are based
     * @return the version behind them; empty if others have changed the entries meanwhile
     */
    Optional<Long> change(int tenant, Optional<Long> version, List<Change> changes) {
        Optional<Long> newest = version;
        for (int i = 0; i < changes.size(); i += AT_ONCE) {
            List<Change> some = changes.subList(i, Math.min(changes.size(), i + AT_ONCE));
            Optional<Long> expected = newest;
            CallResult result =
                    call(tenant, "POST " + RoundCall.CHANGES, out -> write(out, expected, some));
            if (result.status() == CONFLICT) {
                return Optional.empty();
            }
            newest = version.isEmpty() ? version : result.members().number("version");
        }
        return newest;
    }

    private static void write(DocumentWriter out, Optional<Long> version, List<Change> changes) {
        version.ifPresent(number -> out.number("version", number));
        out.list("changes", changes.stream().map(Entries::document).toList());
    }

    private static Document document(Change change) {
        return out -> {
            out.text("kind", change.kind().word());
            out.text("name", change.name());
            out.text("text", change.text());
        };
    }

    private CallResult call(int tenant, String endpoint, Document body) {
        CompletableFuture<CallResult> answer = new CompletableFuture<>();
        context.runOnContext(
                nothing -> node.send(new NodeCall(tenant, endpoint, body), answer::complete));
        try {
            CallResult result = answer.get(WAIT_SECONDS, TimeUnit.SECONDS);
            if (result.isSuccess() || result.status() == CONFLICT) {
                return result;
            }
            String detail = result.members().text("detail").orElseGet(result::words);
            String title = result.members().text("title").orElse(detail);
            int status = result.status() == CallResult.NONE ? 503 : result.status();
            throw AlertingException.of(status, status == 503 ? detail : title);
        } catch (TimeoutException | ExecutionException trouble) {
            throw AlertingException.unavailable("the node does not answer: ask again");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw AlertingException.unavailable("the node stops");
        }
    }
}
