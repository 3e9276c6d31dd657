package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The endpoints of keys and of the audit trail. */
final class KeysEndpoints {
    private static final String ALL = "/v1/keys";
    private static final String ONE = ALL + "/{key_id}";
    private static final Result SHOWN = RecordEndpoint.result(StoredKey.Shown.class);
    private static final String OPEN_NODE = "the node still serves requests without a key: add a key to http.keys";

    private KeysEndpoints() {}

    /** Names a key. */
    record Id(
            @Property(value = "The id of the key.", example = "5f1c0a9e3b7d2c46")
            String keyId) {}

    /** A request to let a key expire. */
    record Expiry(
            Id key,

            @Property(value = "The end of the key; by default at once.", example = "2029-01-01T00:00:00Z")
            Optional<Long> expiresAtNanos) {}

    /** The members that only the answer to a new key has. */
    record Secret(
            @Property(value = "The key with its secret, shown only here.", example = "windlass_5f1c0a9e3b7d2c46_secret")
            String key,

            @Property(
                    value = "Present if the node requires no key.",
                    example = "add a key to http.keys",
                    max = 200,
                    omitted = true)
            Optional<String> warning)
            implements RecordDocument {}

    static List<Endpoint<Keys>> all(Supplier<KeysFeature.Drawn> keys, GrantSystems systems) {
        List<Result.Member> created = new ArrayList<>(SHOWN.members());
        created.addAll(RecordEndpoint.result(Secret.class).members());
        return List.of(
                RecordEndpoint.post(1_201, ALL, Scope.WRITE, "Creates an API key and returns its secret")
                        .runs(
                                NewKey.class,
                                new Result(created),
                                Success.CREATED,
                                (wish, request) -> create(wish, request.principal(), keys.get(), systems))
                        .unrepeatable(),
                ListSearch.of(
                        RecordEndpoint.get(1_202, ALL, Scope.READ, "Lists the API keys on the log")
                                .asks(
                                        ListKeys.Paging.class,
                                        ListKeys.Page.class,
                                        (paging, request) -> new ListKeys(visible(request), paging)),
                        "key_id",
                        "name"),
                RecordEndpoint.get(1_203, ONE, Scope.READ, "Reads an API key")
                        .asks(Id.class, StoredKey.Shown.class, (id, request) -> show(id.keyId(), visible(request))),
                expire(),
                delete(),
                RecordEndpoint.get(
                                1_206,
                                "/v1/audit/actions",
                                Scope.READ,
                                "Lists the administrative actions, newest first")
                        .asks(
                                ListActions.Paging.class,
                                ListActions.Page.class,
                                (paging, request) -> new ListActions(visible(request), paging)));
    }

    private static Endpoint<Keys> expire() {
        return RecordEndpoint.post(1_204, ONE + "/expire", Scope.WRITE, "Lets an API key expire earlier")
                .runs(
                        Expiry.class,
                        SHOWN,
                        Success.DONE,
                        (expiry, request) -> Read.good(KeysPlans.end(
                                expiry.key().keyId(),
                                request.principal(),
                                new KeysCommand.ExpireKey(
                                        expiry.key().keyId(),
                                        visible(request),
                                        expiry.expiresAtNanos()
                                                .filter(nanos -> nanos > request.timeNanos())
                                                .orElse(0L)))));
    }

    private static Endpoint<Keys> delete() {
        return RecordEndpoint.delete(1_205, ONE, Scope.WRITE, "Deletes an API key")
                .runs(
                        Id.class,
                        RecordEndpoint.result(KeysEvent.Removed.class),
                        Success.DONE,
                        (id, request) -> Read.good(KeysPlans.end(
                                id.keyId(),
                                request.principal(),
                                new KeysCommand.RemoveKey(id.keyId(), visible(request)))));
    }

    private static long visible(Request request) {
        return Keys.visibleTo(request.principal());
    }

    private static Question<Keys> show(String keyId, long visible) {
        return (committed, now) ->
                Finding.found(committed.find(keyId, visible).map(StoredKey::shown), KeysRejection.KEY_NOT_FOUND);
    }

    private static Read<Plan<Keys>> create(
            NewKey wish, Principal maker, KeysFeature.Drawn drawn, GrantSystems systems) {
        Secret secret = new Secret(
                drawn.text(), Optional.of(OPEN_NODE).filter(any -> maker.kind() == Principal.Kind.ANONYMOUS));
        return wish.row(maker, drawn, systems)
                .then(row -> Read.good(partitions -> KeysPlans.change(new KeysCommand.CreateKey(row))
                        .begin(partitions)
                        .map(key -> with(secret, key))));
    }

    private static Answer with(Secret secret, Answer answer) {
        return Answer.created(out -> {
            ((Answer.Accepted) answer).document().write(out);
            secret.write(out);
        });
    }
}
