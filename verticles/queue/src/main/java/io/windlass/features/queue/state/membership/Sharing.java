package io.windlass.features.queue.state.membership;

import io.windlass.kernel.record.StoredCode;
import java.util.stream.Stream;

/** The unit that the members of a group share out. All members of a group have the same. */
public enum Sharing implements StoredCode {
    /** Each partition has one member. */
    @Code(1)
    PARTITIONS,
    /** Any member gets the next message. */
    @Code(2)
    MESSAGES,
    /** Any member gets the next message whose key has no earlier one that is unacknowledged. */
    @Code(3)
    KEYS;

    /** The name of the protocol with which a member by HTTP joins. */
    String protocol() {
        return this == PARTITIONS ? "" : word();
    }

    public static Sharing of(GroupMember member) {
        return Stream.of(values())
                .filter(one -> member.isByHttp()
                        && one.protocol().equals(member.protocols().get(0).name()))
                .findFirst()
                .orElse(PARTITIONS);
    }
}
