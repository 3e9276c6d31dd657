package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One step of replacing the members of a leaderboard. It is used only beside nodes of format 3.
 *
 * @param removed the members that the leaderboard loses
 * @param added the members that it gets, none of which is removed
 * @param source the leaderboard of this partition from which they move with their present scores;
 *     empty if they get the scores that {@code added} has
 */
@Message(value = 0x0266, format = 3)
public record ReplaceMembers(int tenant, String key, List<String> removed, List<Member> added, Optional<String> source)
        implements KeyCommand {
    /** The limit of each list. With the longest names, the events take under half a mebibyte. */
    public static final int MEMBERS_MAX = 500;

    static final int MEMBER_BYTES = 320;

    /** A member with its score. */
    public record Member(String name, long score) {
        /** Those of {@code names} that the leaderboard {@code key} has, with their scores. */
        public static List<Member> among(Members members, Id128 key, List<String> names) {
            List<Member> present = new ArrayList<>();
            for (String name : names) {
                members.score(BoardKeys.member(key, name)).ifPresent(score -> present.add(new Member(name, score)));
            }
            return present;
        }
    }

    @Override
    public int bytes() {
        return KeyCommand.super.bytes() + (removed.size() + added.size()) * MEMBER_BYTES;
    }

    /** A move to an existing leaderboard frees as many members as it adds. */
    @Override
    public boolean isFreeing(Leaderboards decided, boolean hasReserve) {
        return added.isEmpty()
                || (source.isPresent()
                        && decided.find(BoardKeys.name(tenant, key)).isPresent());
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        List<Member> scores = source.map(from -> present(state, from, moment)).orElse(added);
        List<Command<Leaderboards>> parts = new ArrayList<>();
        parts.add(removal(key, removed));
        if (!scores.isEmpty()) {
            parts.add(new PutScores(
                    0, tenant, key, scores.stream().map(this::entry).toList()));
            source.ifPresent(from ->
                    parts.add(removal(from, scores.stream().map(Member::name).toList())));
        }
        List<Event<Leaderboards>> events = new ArrayList<>();
        for (Command<Leaderboards> part : parts) {
            Outcome<Leaderboards> outcome = part.decide(state, moment);
            if (outcome instanceof Outcome.Logged<Leaderboards> logged) {
                events.addAll(logged.events());
            } else if (outcome instanceof Outcome.Answered<Leaderboards> answered
                    && !(answered.answer() instanceof Answer.Accepted)) {
                return outcome;
            }
        }
        return events.isEmpty() ? Outcome.answered(KeyCommand.number(0)) : new Outcome.Logged<>(events);
    }

    private List<Member> present(Leaderboards state, String from, Moment moment) {
        Id128 name = BoardKeys.name(tenant, from);
        return Member.among(
                Members.of(state, name, moment),
                name,
                added.stream().map(Member::name).toList());
    }

    private PutScores.Entry entry(Member member) {
        return new PutScores.Entry(Player.of(tenant, key, member.name), member.score);
    }

    private RemoveMembers removal(String from, List<String> names) {
        return new RemoveMembers(
                tenant,
                from,
                names.stream().map(one -> Player.of(tenant, from, one)).toList());
    }
}
