package io.windlass.edge.request;

import io.windlass.edge.access.Caller;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import java.util.List;
import java.util.Optional;

/**
 * The shared context of a batch's items.
 *
 * @param caller the sender of the batch
 * @param path the path parameters, in order
 * @param item the right that each item needs, unless the caller has it for all of them
 * @param key its {@code Idempotency-Key}
 */
public record BatchContext(Caller caller, List<String> path, Optional<Permission> item, Optional<BatchKey> key) {
    /** Refuses an item that the caller has no right to. */
    Read<Request> allowed(Request request) {
        Optional<String> refusal =
                item.isEmpty() ? Optional.empty() : item.get().refusal(request);
        return refusal.isEmpty() ? Read.good(request) : Read.bad(Malformed.FORBIDDEN, "", refusal.get());
    }

    /** The context of a caller whose items need {@code permission}. */
    public static BatchContext of(Caller caller, List<String> path, Permission permission) {
        return new BatchContext(
                caller,
                path,
                Optional.of(permission).filter(item -> !item.allowsAll(caller.principal())),
                Optional.empty());
    }

    /** The same with an {@code Idempotency-Key}, which supplies no ids if it {@code isWithheld}. */
    public BatchContext keyed(String header, boolean isWithheld) {
        String text = RequestReader.unquoted(header);
        return text.isEmpty()
                ? this
                : new BatchContext(caller, path, item, Optional.of(new BatchKey(text, isWithheld)));
    }

    /** The context for reading the same items once more. */
    public BatchContext again() {
        return new BatchContext(caller, path, item, key.map(BatchKey::again));
    }

    /** A request of the caller without fields. */
    public Request request(Published published) {
        return new ParsedRequest(caller.principal(), new Field<?>[0], new Object[0], published, Optional.empty());
    }
}
