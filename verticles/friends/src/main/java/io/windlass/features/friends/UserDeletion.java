package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Deletes a user: first the friendships, in the partitions that own them, then the rest. Each step
 * is idempotent, so a client repeats a request that has failed.
 *
 * @param tags those of {@code If-Match}; they are checked before the first step
 */
record UserDeletion(UserId user, Optional<String> tags, Request request) implements Plan<Friends> {
    /** The friendships that one command ends. */
    private static final int STEP = 200;

    /** The answer. */
    record Deleted(
            @Property(value = "The deleted user.", example = "u1")
            String userId) implements RecordDocument {}

    static Read<Plan<Friends>> of(UserId user, Request request) {
        return UserSettings.refusalToErase(request)
                .<Read<Plan<Friends>>>map(Read.Bad::new)
                .orElseGet(() -> Read.good(new UserDeletion(user, request.find(Preconditions.IF_MATCH), request)));
    }

    @Override
    public Step<Friends, Answer> begin(int partitions) {
        if (tags.isEmpty()) {
            return unfriend(0, partitions);
        }
        return Plan.read(user.route(), new HasTag(user, tags.get()))
                .then(holds ->
                        holds ? unfriend(0, partitions) : Plan.refuse(Preconditions.Refusal.PRECONDITION_FAILED));
    }

    private record HasTag(UserId user, String tags) implements RowLookup<Friends, Boolean> {
        @Override
        public Boolean read(Friends committed, Moment now) {
            return Preconditions.hold(tags, committed.user(user).map(Preconditions::tag));
        }
    }

    private Step<Friends, Answer> unfriend(int partition, int partitions) {
        if (partition == partitions) {
            Supplier<Step<Friends, Answer>> delete = () -> Plan.submit(user.route(), new DeleteUser(user));
            // A user needs the token to repeat a failed deletion, and the phone reports on until the token ends.
            return delete.get()
                    .then(() -> request.routes()
                            .call(
                                    Principal.unrestricted(Principal.Kind.NODE, user.tenant()),
                                    UserRoutes.SIGN_OUT,
                                    user.userId()))
                    .then(() -> eraseInRelatives(partitions))
                    .then(delete)
                    .then(answer -> request.routes().afterSignOut(request.principal(), answer));
        }
        Route route = Route.at(partition);
        return Plan.read(route, new FindOwned(user))
                .then(friends -> friends.isEmpty()
                        ? unfriend(partition + 1, partitions)
                        : Plan.submit(route, new UnfriendAll(user, friends))
                                .then(() -> unfriend(partition, partitions)));
    }

    /** Finds some of the user's friends whose friendships this partition owns. */
    private record FindOwned(UserId user) implements RowLookup<Friends, List<String>> {
        @Override
        public List<String> read(Friends committed, Moment now) {
            return committed
                    .pairsOf(user)
                    .filter(pair -> isOwned(committed, pair, user))
                    .map(pair -> pair.other(user.userId()))
                    .limit(STEP)
                    .toList();
        }
    }

    /** The block of another user outlasts the deletion, which would otherwise be a way around it. */
    private static boolean isOwned(Friends state, Pair pair, UserId user) {
        return state.friendship(pair)
                .filter(one -> one.state().isFriendship()
                        && one.state() != Friendship.State.COPY
                        && !one.link().isBlockBy(!pair.first().equals(user.userId())))
                .isPresent();
    }

    /** Ends those of the friendships that this partition owns. */
    @Message(value = 0x040B, format = 3)
    record UnfriendAll(UserId user, List<String> friends) implements FriendsCommand, FreesSpace {
        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            List<Event<Friends>> events = friends.stream()
                    .distinct()
                    .map(friend -> Pair.of(user.tenant(), user.userId(), friend))
                    .filter(pair -> isOwned(state, pair, user))
                    .<Event<Friends>>map(pair ->
                            new Unfriended(new Unfriend(pair, pair.first().equals(user.userId()))))
                    .toList();
            return events.isEmpty() ? Outcome.answered(FriendsEvent.NOTHING) : new Outcome.Logged<>(events);
        }
    }

    /** Erases the profile, the last location and the history. */
    @Message(value = 0x040C, format = 3)
    record DeleteUser(UserId user) implements FriendsCommand, FreesSpace {
        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            return Outcome.logged(new UserDeleted(this));
        }
    }

    /** A user was deleted. */
    @Message(value = 0x048C, format = 3)
    record UserDeleted(DeleteUser cause) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.delete(cause.user(), moment);
        }

        @Override
        public Answer answer(Friends state, Moment moment) {
            return Answer.done(new Deleted(cause.user().userId()));
        }
    }

    /**
     * Removes the tombstone of the deletion at {@code sequence}, unless a later one has replaced
     * it.
     */
    @Message(value = 0x040D, format = 3)
    record ForgetDeletion(UserId user, long sequence) implements FriendsCommand, FreesSpace {
        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            return state.deleted(user.key())
                            .filter(one -> one.sequence() == sequence)
                            .isPresent()
                    ? Outcome.logged(new DeletionForgotten(this))
                    : Outcome.answered(FriendsEvent.NOTHING);
        }
    }

    /** The tombstone of a deleted user was removed. */
    @Message(value = 0x048D, format = 3)
    record DeletionForgotten(ForgetDeletion cause) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            state.forgetDeleted(cause.user().key());
        }
    }

    private Step<Friends, Answer> eraseInRelatives(int partitions) {
        return Plan.read(Route.at(0), new ReadLowest())
                .then(first -> Lineage.generation(first) == 0
                        ? Plan.done(Plan.OK)
                        : new EraseLocations(user).inRelatives(first).begin(partitions));
    }

    private record ReadLowest() implements RowLookup<Friends, Integer> {
        @Override
        public Integer read(Friends committed, Moment now) {
            return now.partition();
        }
    }
}
