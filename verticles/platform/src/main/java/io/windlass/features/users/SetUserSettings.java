package io.windlass.features.users;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes a tenant's {@link UserSettings}.
 *
 * @param named the members that the request has; the others keep their values, and null restores a default
 */
@Message(value = 0x0D15, format = UserSettings.FORMAT)
record SetUserSettings(Change change, List<String> named) implements RecordCommand<Users>, Edit<Users> {
    static final Preconditions CONDITIONS = new Preconditions("users", 0x0D11, UserSettings.FORMAT);
    private static final String PATH = "/v1/user-settings";
    private static final String SELF_ERASURE = "self_erasure";
    private static final String PROTECTED = "protected_metadata";
    private static final String ARE_USERS = "redis_members_are_users";
    private static final String READABLE = "redis_readable_by_tokens";

    record Change(
            @Tenant int tenant,

            @Property("Whether a user's token may erase or delete that user.")
            Optional<Boolean> selfErasure,

            @Property(value = "The members of metadata that only keys write.", example = "rating", max = 32)
            Optional<List<String>> protectedMetadata,

            @Property("Whether the members of unmarked Redis keys are users.")
            Optional<Boolean> redisMembersAreUsers,

            @Property("Whether tokens may read unmarked Redis keys.")
            Optional<Boolean> redisReadableByTokens) {}

    record ShowUserSettings(@Tenant int tenant) implements RowLookup<Users, UserSettings> {
        @Override
        public UserSettings read(Users committed, Moment now) {
            return committed.settingsOf(tenant);
        }

        Plan.Step<Users, Answer> step() {
            return Plan.read(UserEndpoints.HOME, this).map(Answer::done);
        }
    }

    static List<Endpoint<Users>> endpoints() {
        Result result = RecordEndpoint.result(UserSettings.class);
        return List.of(
                RecordEndpoint.get(1_321, PATH, Endpoint.Scope.READ, "Reads what end users may do")
                        .<Users, ShowUserSettings>reads(
                                ShowUserSettings.class,
                                UserSettings.class,
                                (show, request) -> partitions -> show.step()),
                Preconditions.withIfMatch(RecordEndpoint.put(
                                1_325, PATH, Endpoint.Scope.OPERATE, "Sets what end users may do")
                        .serves(
                                Change.class,
                                form -> new Verb.Run<Users>(result, request -> Read.good(plan(form, request))))));
    }

    /** The read makes the change known to this node's ports before the answer. */
    private static Plan<Users> plan(RecordRequest<Change> form, Request request) {
        List<String> named = Stream.of(SELF_ERASURE, PROTECTED, ARE_USERS, READABLE)
                .filter(name -> form.names(request, name))
                .toList();
        Command<Users> command =
                CONDITIONS.guard(new SetUserSettings(form.read(request), named), request.find(Preconditions.IF_MATCH));
        return partitions ->
                Plan.submit(UserEndpoints.HOME, command).then(() -> new ShowUserSettings(request.tenant()).step());
    }

    /** The settings stop users who fill the node, and a tenant has only one row. */
    @Override
    public Growth growth(Users decided) {
        return Growth.NONE;
    }

    @Override
    public Optional<Document> edited(Users state) {
        return Optional.of(state.settingsOf(change.tenant));
    }

    @Override
    public Outcome<Users> decide(Users state, Moment moment) {
        UserSettings before = state.settingsOf(change.tenant);
        Function<String, UserSettings> base = name -> named.contains(name) ? UserSettings.usual(change.tenant) : before;
        UserSettings after = new UserSettings(
                change.tenant,
                change.selfErasure.orElse(base.apply(SELF_ERASURE).selfErasure()),
                change.protectedMetadata.orElse(base.apply(PROTECTED).protectedMetadata()),
                change.redisMembersAreUsers.or(base.apply(ARE_USERS)::redisMembersAreUsers),
                change.redisReadableByTokens.orElse(base.apply(READABLE).redisReadableByTokens()));
        return Outcome.logged(new UserSettingsSet(after, this));
    }

    @Message(value = 0x0D95, format = UserSettings.FORMAT)
    record UserSettingsSet(UserSettings settings, SetUserSettings cause) implements RecordEvent<Users> {
        @Override
        public void evolve(Users state, Moment moment) {
            state.put(settings);
        }
    }
}
