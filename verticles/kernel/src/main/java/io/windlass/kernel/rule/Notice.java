package io.windlass.kernel.rule;

import io.windlass.kernel.answer.Document;
import java.util.Optional;

/**
 * A message that reports an event to external systems.
 *
 * @param tenant the tenant that owns the data
 * @param key the subject; notices with the same key keep their order
 * @param data the payload
 * @param score the change as a sorted-set update, if it is one
 */
public record Notice(int tenant, String key, Document data, Optional<Score> score) {
    /**
     * The present score of a member of a sorted set.
     *
     * @param set the name of the set
     * @param member the member
     * @param value the score; empty if the member was removed
     * @param decimals the number of digits of the value that follow the decimal point
     * @param routing present if a drop takes only members of the event's partition
     */
    public record Score(
            String set, String member, Optional<Long> value, int decimals, Optional<MemberRouting> routing) {
        /** The removal of a set. No member has an empty name. */
        public static Score drop(String set, Optional<MemberRouting> routing) {
            return new Score(set, "", Optional.empty(), 0, routing);
        }

        public boolean isDrop() {
            return member.isEmpty();
        }
    }

    /** Gives the id that chooses the partition of a member. */
    public interface MemberRouting {
        String routedId(String member);
    }
}
