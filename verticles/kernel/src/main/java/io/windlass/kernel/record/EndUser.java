package io.windlass.kernel.record;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.util.function.BiFunction;

/** The end user in the path of a request; also the answer to an erasure. */
public record EndUser(
        @Tenant int tenant,
        @Property(value = "The end user.", example = "u1") String userId) implements RecordDocument {
    public static final String PATH = "/v1/users/{user_id}";

    /** An endpoint whose plan erases something of the user. */
    public static <S> Endpoint<S> erasure(RecordEndpoint route, BiFunction<EndUser, Request, Plan<S>> plan) {
        return route.<S, EndUser>runs(
                EndUser.class,
                RecordEndpoint.result(EndUser.class),
                Answer.Success.DONE,
                (user, request) -> Read.good(partitions ->
                        plan.apply(user, request).begin(partitions).map(any -> Answer.done(user))));
    }
}
