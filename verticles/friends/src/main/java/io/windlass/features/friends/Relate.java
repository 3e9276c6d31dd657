package io.windlass.features.friends;

import io.windlass.features.friends.state.Expiries;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Friendship;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.function.Function;

/** One user's step in the relation with another, with the terms of that user's side. */
@Message(value = 0x0411, format = Relate.FORMAT)
record Relate(Move move, Share terms) implements FriendsCommand, Edit<Friends> {

    @Override
    public Growth growth(Friends decided) {
        return terms.growth(decided);
    }

    static final int FORMAT = 4;

    /** The steps. Those up to {@link #SHARE} have terms. */
    enum Move implements StoredCode {
        PUT(0),
        INVITE(1),
        ACCEPT(2),
        SHARE(3),
        DECLINE(4),
        BLOCK(5),
        UNBLOCK(6),
        /** The leader stores the link of an invitation of format 3. */
        UPGRADE(7);

        private final int code;

        Move(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        boolean hasTerms() {
            return code <= SHARE.code;
        }
    }

    /** A step without terms. */
    static Relate of(Move move, Pair pair, boolean isByFirst) {
        return new Relate(
                move, new Share(new Befriend(pair, isByFirst, Optional.empty(), Long.MAX_VALUE), true, false));
    }

    @Override
    public boolean isOpening() {
        return move == Move.PUT || move == Move.INVITE || move == Move.BLOCK;
    }

    @Override
    public boolean isFreeing() {
        return move == Move.DECLINE || move == Move.UNBLOCK;
    }

    @Override
    public Optional<Document> edited(Friends state) {
        return terms.wish().document(state).ifKnown();
    }

    @Override
    public Outcome<Friends> decide(Friends state, Moment moment) {
        Pair pair = terms.wish().pair();
        Link before = state.link(pair);
        Link after = after(state, before);
        if (before.isBlock() && move.hasTerms()) {
            return Outcome.refused(FriendsRejection.BLOCKED);
        }
        if (move == Move.ACCEPT && after != Link.FRIENDS) {
            return Outcome.refused(FriendsRejection.NOT_INVITED);
        }
        if (move == Move.SHARE && before == Link.NONE) {
            return Outcome.refused(FriendsRejection.NOT_FRIENDS);
        }
        // A user at the limit can still block those who have sent an invitation.
        if ((move != Move.BLOCK || before == Link.NONE) && after != before && state.isFull(pair, after)) {
            return Outcome.refused(FriendsRejection.TOO_MANY_FRIENDS);
        }
        boolean isKept = after == before && after == state.storedLink(pair);
        if (!move.hasTerms()) {
            return isKept
                    ? Outcome.answered(Answer.done(terms.wish().document(state).withoutTerms()))
                    : Outcome.logged(new LinkSet(this, after));
        }
        return isKept || (before == Link.NONE && after == Link.FRIENDS)
                ? terms.decide(state, moment)
                : terms.logged(state, move == Move.PUT && before == Link.NONE, moment)
                        .behind(new LinkSet(this, after));
    }

    private Link after(Friends state, Link before) {
        boolean isFirst = terms.wish().isByFirst();
        boolean isInvited = before == Link.invitationBy(!isFirst);
        Link accepted = isInvited ? Link.FRIENDS : before;
        return switch (move) {
            case PUT -> before == Link.NONE ? begun(state) : isYes() ? accepted : before;
            case INVITE -> before == Link.NONE ? Link.invitationBy(isFirst) : accepted;
            case ACCEPT -> accepted;
            case DECLINE -> isInvited ? Link.NONE : before;
            case BLOCK -> before.isBlockBy(!isFirst) ? Link.BOTH_BLOCK : Link.blockBy(isFirst);
            case UNBLOCK -> before.isBlockBy(!isFirst) ? Link.blockBy(!isFirst) : before.isBlock() ? Link.NONE : before;
            case SHARE, UPGRADE -> before;
        };
    }

    /** A key speaks for both users, except in a request to hide that has crossed the end of their friendship. */
    private Link begun(Friends state) {
        boolean isLate = terms.wish().precision().equals(Optional.of(Precision.OFF))
                && state.friendship(terms.wish().pair()).isPresent();
        return terms.isByKey() && !isLate
                ? Link.FRIENDS
                : Link.invitationBy(terms.wish().isByFirst());
    }

    /** A PUT that hides its user, or only sets an expiry, accepts no invitation. */
    private boolean isYes() {
        return terms.wish().precision().map(one -> one != Precision.OFF).orElse(terms.keepsEnd());
    }

    /** Two users have a new relation. The terms of the step follow in the same frame. */
    @Message(value = 0x0491, format = FORMAT)
    record LinkSet(Relate cause, Link link) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            Pair pair = cause.terms.wish().pair();
            if (link == Link.NONE) {
                new Unfriended(new Unfriend(pair, true)).evolve(state, moment);
                return;
            }
            Optional<Friendship> row = state.friendship(pair);
            Optional<Friendship> kept = row.filter(one -> one.state().isFriendship() && !link.isBlock());
            Function<Boolean, Precision> shown = isFirst -> kept.filter(any -> !state.isInvited(pair, isFirst))
                    .map(one -> one.shown(isFirst))
                    .orElse(Precision.EXACT);
            state.put(
                    new Friendship(
                            pair.firstKey(),
                            pair.secondKey(),
                            shown.apply(true),
                            shown.apply(false),
                            Friendship.State.TO_TELL,
                            kept.map(Friendship::endNanos).orElse(Long.MAX_VALUE),
                            moment.timeNanos(),
                            row.map(Friendship::pair).orElse(0L),
                            link),
                    pair);
            state.endInvitation(pair);
            if (link.isBlock()) {
                state.removeExpiries(pair);
            }
        }

        @Override
        public Answer answer(Friends state, Moment moment) {
            return Answer.done(cause.terms.wish().document(state).withoutTerms());
        }
    }

    /** A {@link CopyFriendship} of an invitation or a block. */
    @Message(value = 0x0415, format = FORMAT)
    record CopyLink(CopyFriendship copy, Expiries.Sides sides, Link link) implements FriendsCommand {

        @Override
        public Growth growth(Friends decided) {
            return copy.growth(decided);
        }

        @Override
        public Outcome<Friends> decide(Friends state, Moment moment) {
            return copy.unlessKnown(state, new LinkCopied(this));
        }
    }

    /** The second user's partition has stored a copy of an invitation or a block. */
    @Message(value = 0x0495, format = FORMAT)
    record LinkCopied(CopyLink cause) implements FriendsEvent {
        @Override
        public void evolve(Friends state, Moment moment) {
            cause.copy.store(state, cause.sides, cause.link);
        }
    }
}
