package io.windlass.features.friends;

import io.windlass.features.friends.state.FriendCount;
import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SignalFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.signal.Signals;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Declares the tables, messages, endpoints and signals of nearby friends. */
public final class FriendsFeature
        implements FriendsCauses,
                ScheduledFeature<Friends>,
                ErrandFeature<Friends>,
                HoldingFeature<Friends>,
                SplittableFeature<Friends>,
                SignalFeature<Friends>,
                UserDataFeature<Friends>,
                DocumentedFeature<Friends> {
    static final String NAME = "friends";

    private final LiveRules rules;
    private final Trails trails;
    private final Positions positions;
    private final LocationMemory memory;

    /** Creates the feature with default rules, no location history and no external engine. */
    public FriendsFeature() {
        this(LiveRules.USUAL, Trails.NONE, Positions.NONE, PartMemory.alone("live", Integer.MAX_VALUE));
    }

    /**
     * Creates the feature.
     *
     * @param trails the store of location history
     * @param positions the external engine for current locations
     * @param memory counts the current locations
     */
    public FriendsFeature(LiveRules rules, Trails trails, Positions positions, PartMemory memory) {
        this.rules = rules;
        this.trails = trails;
        this.positions = positions;
        this.memory = new LocationMemory(memory);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String group() {
        return "live";
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name())
                .forUser("user_id", 401, 403, 404, 407, 408, 409, 410, 411, 412, 417, 421, 425, 429, 433, 437)
                .forUser(AccessRules.ANY_USER, 402)
                .forUser("user", 405)
                .forUser("locations", 406);
    }

    @Override
    public List<String> userRoutes() {
        return List.of(
                "GET /v1/users/{}",
                "GET /v1/users/{}/friends",
                "GET /v1/users/{}/friends?state=blocked",
                "GET /v1/users/{}/locations",
                UserRoutes.DELETION);
    }

    @Override
    public List<RowType<?>> tables() {
        return Friends.TABLES;
    }

    @Override
    public Friends state(TableSource source) {
        return new Friends(source, trails);
    }

    @Override
    public List<MessageType<Command<Friends>>> commands() {
        return FriendsEndpoints.CONDITIONS.commands(MessageTypes.<Command<Friends>>of(FriendsCommand.class));
    }

    @Override
    public List<MessageType<Event<Friends>>> events() {
        return MessageTypes.of(FriendsEvent.class);
    }

    @Override
    public Glossary glossary() {
        return FriendsGlossary.GLOSSARY;
    }

    @Override
    public List<Endpoint<Friends>> endpoints() {
        return Stream.of(FriendsEndpoints.ALL, LocationEndpoints.all(trails))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public List<Rejection> rejections() {
        return Preconditions.withRefusal(FriendsRejection.values());
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(FriendsEndpoints.SAME_USER);
    }

    /** Copies each changed friendship to the second user's partition. */
    @Override
    public Signals<Friends> signals() {
        return new LiveSignals(rules, trails, positions, memory);
    }

    @Override
    public List<Command<Friends>> due(Friends committed, Deadlines deadlines) {
        return new FriendsTimers(rules).due(committed, deadlines);
    }

    @Override
    public List<Errand<Friends>> errands(Friends committed) {
        return new FriendsTimers(rules).errands(committed);
    }

    @Override
    public Division<Friends> division() {
        return Friends.division();
    }

    /** A count names its user only by a hash, but that user's friendships name the tenant. */
    @Override
    public Optional<Holder> holder(Friends committed, Object row) {
        return row instanceof FriendCount count
                ? committed.pairsOf(count.user()).findFirst().map(pair -> Holder.of(pair.tenant()))
                : Optional.empty();
    }
}
