package io.windlass.edge.request;

import io.windlass.edge.access.Caller;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The shared context of a batch's items.
 *
 * @param caller the sender of the batch
 * @param path the path parameters, in order
 * @param item the right that each item needs, unless the caller has it for all of them
 * @param ids makes the id of the next item that has none; empty without an {@code Idempotency-Key}
 */
public record BatchContext(
        Caller caller, List<String> path, Optional<Permission> item, Optional<Supplier<String>> ids) {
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

    /** The same with an {@code Idempotency-Key}. A retry of the batch gets the same ids. */
    public BatchContext keyed(String header) {
        String key = RequestReader.unquoted(header);
        AtomicInteger count = new AtomicInteger();
        return key.isEmpty()
                ? this
                : new BatchContext(caller, path, item, Optional.of(() -> key + "~" + count.incrementAndGet()));
    }

    /** The id for the next item that has none. */
    Optional<String> nextId() {
        return ids.map(Supplier::get);
    }
}
