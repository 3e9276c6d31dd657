package io.windlass.features.queue.state.membership;

import java.util.List;
import java.util.Optional;

/** Negotiates a group's assignment strategy. */
public final class Protocols {
    private Protocols() {}

    /** Returns the first member's most preferred strategy that all members support. */
    public static Optional<String> common(List<GroupMember> members) {
        return members.get(0).protocols().stream()
                .map(GroupMember.Protocol::name)
                .filter(name -> members.stream().allMatch(member -> knows(member, name)))
                .findFirst();
    }

    private static boolean knows(GroupMember member, String name) {
        return member.protocols().stream().anyMatch(one -> one.name().equals(name));
    }
}
