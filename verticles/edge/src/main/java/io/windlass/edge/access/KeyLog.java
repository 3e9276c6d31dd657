package io.windlass.edge.access;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.UserTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The part of access control that is on the replicated log. Any thread. */
public interface KeyLog extends AuditTrail {
    /** A log that stores nothing. Its secret is public, so the hash of a key alone protects a token. */
    KeyLog NONE = new KeyLog() {
        private final KeyRing ring = new KeyRing(1, List.of(), "public", 0);

        @Override
        public Optional<KeyRing> ring() {
            return Optional.of(ring);
        }

        @Override
        public void setTokenSecret(Consumer<Answer> onAnswer) {
            onAnswer.accept(Answer.done());
        }

        @Override
        public void record(Principal caller, String action, int status, Runnable then) {
            then.run();
        }
    };

    /** The committed keys; empty until this node has caught up, since older ones may have ended. */
    Optional<KeyRing> ring();

    /** Gives the cluster a secret for tokens unless it has one; answers on the calling loop. */
    void setTokenSecret(Consumer<Answer> onAnswer);

    /** Whether the node has long been cut off, so that it may have missed new keys, revocations and sign-outs. */
    default boolean isStale() {
        return false;
    }

    /** Whether the node has lately reached a leader of the log. */
    default boolean isWritable() {
        return true;
    }

    /** The reason why {@link #ring} is empty. */
    default String outage() {
        return "";
    }

    /** The id of the cluster that writes the log; empty until the node knows it. */
    default String cluster() {
        return "";
    }

    /** The time by which credentials end, since 1970: the later of the node's and the system's. */
    default long nowMillis() {
        return System.currentTimeMillis();
    }

    /** The committed records of end users. */
    default UserTable users() {
        return UserTable.EMPTY;
    }
}
