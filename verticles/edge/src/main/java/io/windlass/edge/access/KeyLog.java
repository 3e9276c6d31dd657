package io.windlass.edge.access;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.UserTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The part of access control that is on the replicated log. Any thread. */
public interface KeyLog extends AuditTrail {
    /** A log that stores nothing. Its secret is public, so the hash of a key alone protects a token. */
    KeyLog NONE = new KeyLog() {
        private final KeyRing ring = new KeyRing(1, List.of(), "public", 0, "", 0);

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

    /** Gives the cluster a secret for tokens unless it can use the one that it has; answers on the calling loop. */
    void setTokenSecret(Consumer<Answer> onAnswer);

    /** Whether a restore has copied the secret of {@code ring}, so that its source accepts what it signs. */
    default boolean isCopied(KeyRing ring) {
        return false;
    }

    /** Opens a secret of the ring; empty if this node lacks its key. */
    default Optional<String> open(String stored) {
        return Optional.of(stored);
    }

    /** The id of the key that seals secrets, or an empty text for none; empty like {@link #ring}. */
    default Optional<String> sealingKey() {
        return ring().map(known -> Sealing.keyOf(known.secret()));
    }

    /** Whether the cluster seals secrets, with a key that this node has. */
    default boolean seals() {
        return ring().map(KeyRing::secret)
                .filter(secret -> !Sealing.keyOf(secret).isEmpty())
                .flatMap(this::open)
                .isPresent();
    }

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
