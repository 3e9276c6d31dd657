package io.windlass.edge.request;

import io.windlass.edge.access.Caller;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The shared context of a batch's items.
 *
 * @param caller the sender of the batch
 * @param path the path parameters, in order
 * @param item the right that each item needs, unless the caller has it for all of them
 * @param ids makes the id of an owner's next item that has none; empty without an {@code Idempotency-Key}
 */
public record BatchContext(
        Caller caller, List<String> path, Optional<Permission> item, Optional<UnaryOperator<String>> ids) {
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

    /**
     * The same with an {@code Idempotency-Key}. An id is unique only for its owner, the payer or the
     * user, so each owner's items are counted apart: they keep their ids in a retry that moves or
     * drops the items of others.
     */
    public BatchContext keyed(String header) {
        String key = RequestReader.unquoted(header);
        Map<String, Integer> counts = new HashMap<>();
        UnaryOperator<String> next = owner -> {
            String tag = UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8))
                    .toString()
                    .substring(0, 8);
            return key + "~" + tag + "~" + counts.merge(tag, 1, Integer::sum);
        };
        return key.isEmpty() ? this : new BatchContext(caller, path, item, Optional.of(next));
    }

    /** The id for the next item of {@code owner} that has none. */
    Optional<String> nextId(String owner) {
        return ids.map(next -> next.apply(owner));
    }
}
