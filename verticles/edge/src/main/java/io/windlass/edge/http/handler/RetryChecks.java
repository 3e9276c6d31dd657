package io.windlass.edge.http.handler;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.windlass.base.wire.Hashes;
import io.windlass.edge.access.Caller;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.RetriedCall;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.RetriedFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.record.UserTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the facts about a retry that the notes of its key lack, and asks the route's {@link RetriedFeature} for its
 * own. A result fails while that is unavailable. Used on the connection's event loop.
 *
 * @param path the decoded segments of the request's path
 */
record RetryChecks(
        Service service, HeavyWork heavy, Optional<RetriedFeature<?>> owner, Caller caller, List<String> path) {
    static final Future<Boolean> NO = Future.succeededFuture(false);

    private static final long ANSWER_MILLIS = Duration.ofDays(1).toMillis();

    /** Whether an answer shows erased data, or is outside money and too old. */
    Future<Boolean> isErased(IdempotencyFeature notes, long sinceMillis, Buffer answer) {
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(service.timeNanos()) - sinceMillis;
        boolean isOld = !notes.equals(IdempotencyFeature.MONEY) && ageMillis > ANSWER_MILLIS;
        if (isOld || (notes.group().equals("live") && hasSignedOut(sinceMillis))) {
            return Future.succeededFuture(true);
        }
        return members(answer).compose(members -> members.isEmpty() ? NO : isErased(owner.orElseThrow(), members));
    }

    private <S> Future<Boolean> isErased(RetriedFeature<S> feature, Map<?, ?> answer) {
        return run(feature, () -> feature.isErased(call(), answer));
    }

    /** Each erasure signs its user out. */
    private boolean hasSignedOut(long sinceMillis) {
        UserTable users = Objects.requireNonNullElse(service.shared(UserTable.class), UserTable.EMPTY);
        return Stream.concat(
                        caller.principal().user().stream(),
                        path.stream().dropWhile(one -> !one.equals("users")).skip(1))
                .anyMatch(user -> users.validSinceMillis(Hashes.ofTenantText(caller.tenant(), user)) > sinceMillis);
    }

    /** See {@link RetriedFeature#isIdUsed}. */
    Future<Boolean> isIdUsed(String id, byte[] body) {
        return members(Buffer.buffer(body))
                .compose(members -> members.isEmpty() ? NO : isIdUsed(owner.orElseThrow(), id, members));
    }

    private <S> Future<Boolean> isIdUsed(RetriedFeature<S> feature, String id, Map<?, ?> body) {
        return run(feature, () -> feature.isIdUsed(call(), id, body));
    }

    private RetriedCall call() {
        return new RetriedCall(service.routes(), caller.principal(), path);
    }

    /** Empty unless the text is a JSON object, and there is a feature to ask about it. */
    private Future<Map<?, ?>> members(Buffer json) {
        if (owner.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        return heavy.run(json.length(), () -> {
            try {
                return Json.decodeValue(json) instanceof JsonObject object ? object.getMap() : Map.of();
            } catch (DecodeException malformed) {
                return Map.of();
            }
        });
    }

    private <S> Future<Boolean> run(RetriedFeature<S> feature, Supplier<Plan.Step<S, Boolean>> steps) {
        Promise<Boolean> result = Promise.promise();
        Plan<S> plan = partitions -> steps.get().map(found -> {
            result.complete(found);
            return Plan.OK;
        });
        Request empty = new BatchContext(caller, List.of(), Optional.empty(), Optional.empty()).request(service);
        service.call(feature, new Verb.Run<S>(Result.of(), any -> Read.good(plan)), empty, reply -> {
            if (!(reply.answer() instanceof Answer.Accepted)) {
                result.tryFail(Problem.of(reply.answer()).detail());
            }
        });
        return result.future();
    }
}
