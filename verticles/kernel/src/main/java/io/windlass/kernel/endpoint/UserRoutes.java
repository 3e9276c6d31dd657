package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejected;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Lets a plan call routes of other systems about an end user. A route is a method and a target in which {@code {}}
 * stands for the user. A system that is switched off answers with a success without members.
 */
public interface UserRoutes {
    /** The format that has the records of users. */
    int FORMAT = 4;

    String SIGN_OUT = "POST /v1/users/{}/sign-out";

    /** The erasure in the system of friends, which ends with a sign-out. */
    String DELETION = "DELETE /v1/users/{}";

    /** The routes of a feature that runs alone. */
    UserRoutes NONE = (caller, route, user, cursor, onAnswer) -> onAnswer.accept(Answer.done(), Map.of());

    /** A success, with its members as texts, numbers, lists and maps. */
    record Body(Document document, Map<String, Object> members) {
        /** The cursor of the next page, if there is one. */
        public Optional<String> next() {
            return Optional.ofNullable((String) members.getOrDefault("next_cursor", members.get("next_from")));
        }
    }

    /** The routes that the systems declare for export and erasure. */
    default List<String> all() {
        return List.of();
    }

    /** The latest {@code iat} of the user's JWTs that this node has seen, if it lies in the future. */
    default Optional<Long> issuedAheadMillis(int tenant, String user) {
        return Optional.empty();
    }

    /** Gives the answer to a sign-out once the user can get credentials that are newer than it. */
    default <S> Plan.Step<S, Answer> afterSignOut(Principal caller, Answer answer) {
        return Plan.done(answer);
    }

    /** Calls a route with the rights of {@code caller}, and passes on the answer and its members. */
    void send(
            Principal caller,
            String route,
            String user,
            Optional<String> cursor,
            BiConsumer<Answer, Map<String, Object>> onAnswer);

    default <S> Plan.Step<S, Body> call(Principal caller, String route, String user) {
        return call(caller, route, user, Optional.empty());
    }

    default <S> Plan.Step<S, Body> call(Principal caller, String route, String user, Optional<String> cursor) {
        return Plan.call(next -> send(
                caller,
                route,
                user,
                cursor,
                (answer, members) -> next.accept(
                        answer instanceof Answer.Accepted found
                                ? Plan.done(new Body(found.document(), members))
                                : Plan.refuse(answer))));
    }

    /** Reads a route as the user, but with the kind of credential that {@code caller} has; empty for a 404. */
    default <S> Plan.Step<S, Optional<Body>> find(
            Principal caller, String route, String user, Optional<String> cursor) {
        Principal self = new Principal(
                caller.kind(),
                caller.tenant(),
                "",
                List.of(Grant.of(Endpoint.Scope.READ)),
                Optional.of(user),
                Principal.NEVER);
        return this.<S>call(self, route, user, cursor)
                .map(Optional::of)
                .recover(why -> why instanceof Rejected no && no.rejection().status() == 404
                        ? Plan.done(Optional.empty())
                        : Plan.refuse(why));
    }
}
