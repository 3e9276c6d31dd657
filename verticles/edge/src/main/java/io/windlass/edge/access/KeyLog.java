package io.windlass.edge.access;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.format.FormatFeature;
import java.util.Optional;
import java.util.function.Consumer;

/** The part of access control that is on the replicated log. Any thread. */
public interface KeyLog extends AuditTrail {
    /** A log that stores nothing. */
    KeyLog NONE = new KeyLog() {
        @Override
        public Optional<KeyRing> ring() {
            return Optional.of(KeyRing.EMPTY);
        }

        @Override
        public void setTokenSecret(Consumer<Answer> onAnswer) {
            onAnswer.accept(FormatFeature.TOO_NEW);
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
}
