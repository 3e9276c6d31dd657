package io.windlass.features.leaderboard.keyrules;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RetiredCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The step of format 3 that replaced a part of the members of a leaderboard. */
@Message(value = 0x0266, format = 3)
public record ReplaceMembers(int tenant, String key, List<String> removed, List<Member> added, Optional<String> source)
        implements KeyCommand, RetiredCommand<Leaderboards> {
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
}
