package io.windlass.kernel.record;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A tenant's rules for its end users. */
public record UserSettings(
        @Tenant int tenant,

        @Property(value = "Whether a user's token may erase or delete that user.")
        boolean selfErasure,

        @Property(
                value = "The members of the metadata of users and businesses that only keys write, in any letter case.",
                example = "rating",
                max = 32)
        List<String> protectedMetadata,

        @Property("Whether the members of a Redis key are users, unless the key is marked; null if that is unknown.")
        Optional<Boolean> redisMembersAreUsers,

        @Property(value = "Whether tokens may read a Redis key, unless the key is marked.")
        boolean redisReadableByTokens)
        implements RecordDocument {
    public static final int FORMAT = 6;

    /** The rules of a tenant that has set none. */
    public static UserSettings usual(int tenant) {
        return new UserSettings(tenant, true, List.of("rating", "review_count"), Optional.empty(), true);
    }

    /** The rules of a request's tenant, as its node knows them now. */
    public static UserSettings of(Request request) {
        return Stream.ofNullable(request.shared(UserTable.class))
                .flatMap(table -> table.settings().stream())
                .filter(one -> one.tenant == request.tenant())
                .findFirst()
                .orElseGet(() -> usual(request.tenant()));
    }

    /** The same rules if a token has sent the request; empty for a key. */
    public static Optional<UserSettings> ofToken(Request request) {
        return request.principal().kind() == Principal.Kind.TOKEN ? Optional.of(of(request)) : Optional.empty();
    }

    /** The refusal of a token's request to erase or delete a user, if the tenant has switched that off. */
    public static Optional<Malformed> refusalToErase(Request request) {
        return ofToken(request)
                .filter(rules -> !rules.selfErasure)
                .map(rules ->
                        new Malformed(Malformed.FORBIDDEN, "user_id", "only a key erases a user: self_erasure is off"));
    }
}
