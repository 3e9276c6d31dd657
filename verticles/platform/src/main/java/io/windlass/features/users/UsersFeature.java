package io.windlass.features.users;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.RevokingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The records of end users, and their export and erasure. */
public final class UsersFeature
        implements ScheduledFeature<Users>,
                EvictingFeature<Users>,
                SplittableFeature<Users>,
                SharingFeature<Users>,
                RevokingFeature<Users>,
                UserDataFeature<Users>,
                DocumentedFeature<Users> {
    @Override
    public Glossary glossary() {
        return UsersGlossary.GLOSSARY;
    }

    @Override
    public String name() {
        return "users";
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name())
                .forUser("user_id", 1_301, 1_305, 1_313, 1_317)
                .with(AccessRules.Rule.SELF_SERVICE, 1_317);
    }

    @Override
    public List<String> userRoutes() {
        return List.of("GET /v1/users/{}/access", UserRoutes.SIGN_OUT);
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(Users.ROWS, Users.COUNTS, Users.SETTINGS);
    }

    @Override
    public Users state(TableSource source) {
        return new Users(source);
    }

    @Override
    public List<MessageType<Command<Users>>> commands() {
        return SetUserSettings.CONDITIONS.commands(
                MessageTypes.<Command<Users>>of(UserCommand.class, SetUserSettings.class));
    }

    @Override
    public List<MessageType<Event<Users>>> events() {
        return MessageTypes.of(
                UserCommand.UserSignedOut.class,
                UserCommand.UserRateSet.class,
                UserCommand.SignOutMerged.class,
                UserCommand.UserSignedOutAhead.class,
                UserCommand.UserSignedOutBehind.class,
                SetUserSettings.UserSettingsSet.class);
    }

    @Override
    public List<Endpoint<Users>> endpoints() {
        return Stream.concat(UserEndpoints.ALL.stream(), SetUserSettings.endpoints().stream())
                .toList();
    }

    @Override
    public List<? extends Rejection> rejections() {
        return Preconditions.withRefusal(UserCommand.UserRejection.values());
    }

    @Override
    public List<Command<Users>> due(Users committed, Deadlines deadlines) {
        return committed.due(deadlines.byAge()).stream()
                .<Command<Users>>map(UserCommand.MergeSignOut::new)
                .toList();
    }

    @Override
    public List<Command<Users>> evictions(Users committed, Deadlines deadlines, IntPredicate tenants) {
        return committed.surplus().stream()
                .filter(row -> tenants.test(row.tenant()))
                .<Command<Users>>map(UserCommand.MergeSignOut::new)
                .toList();
    }

    @Override
    public long sharedNumber(Users committed) {
        return committed.counts().changes();
    }

    /** Only the lowest partition has records; an empty table of another one would count as behind. */
    @Override
    public SharedTable shared(Users committed) {
        return sharedNumber(committed) == 0 ? NOTHING_SHARED : committed.table();
    }

    @Override
    public boolean isRevocation(Event<Users> event) {
        return event instanceof UserCommand.UserSignedOut
                || event instanceof UserCommand.UserSignedOutAhead
                || event instanceof UserCommand.UserSignedOutBehind;
    }

    @Override
    public Division<Users> division() {
        return new Division<Users>().inherited(Users.ROWS, Users.COUNTS, Users.SETTINGS);
    }
}
