package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands of keys and of the audit trail. Numbers 0x0B01 to 0x0B7F, never reused. */
sealed interface KeysCommand extends RecordCommand<Keys> {
    /** An operator needs keys to mend a full node. {@link Keys#COUNT_MAX} bounds their memory. */
    @Override
    default Growth growth(Keys state) {
        return Growth.NONE;
    }

    /** Stores a key whose id the node has drawn. */
    @Message(value = 0x0B01, format = 3)
    record CreateKey(StoredKey key) implements KeysCommand {
        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            Optional<StoredKey> known = state.keys.find(key.keyId());
            if (known.isPresent()) {
                return known.get().with(key.expiresAtNanos(), 0).equals(key)
                        ? Outcome.answered(Answer.created(known.get().shown()))
                        : Outcome.refused(KeysRejection.KEY_EXISTS);
            }
            if (key.expiresAtNanos() <= moment.timeNanos()) {
                return Outcome.refused(KeysRejection.EXPIRY_IN_THE_PAST);
            }
            return state.tally(Integer.toUnsignedLong(key.tenant())).keys() >= Keys.COUNT_MAX
                    ? Outcome.refused(KeysRejection.TOO_MANY_KEYS)
                    : Outcome.logged(new KeysEvent.KeyCreated(this));
        }
    }

    /**
     * Moves the expiry of a key forward.
     *
     * @param visible the tenant whose keys the sender manages
     * @param expiresAtNanos 0 revokes the key; before format 6, so does any time that the log has passed
     */
    @Message(value = 0x0B02, format = 3)
    record ExpireKey(String keyId, long visible, long expiresAtNanos) implements KeysCommand, FreesSpace {
        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            Optional<StoredKey> key = state.find(keyId, visible);
            if (key.isEmpty()) {
                return Outcome.refused(KeysRejection.KEY_NOT_FOUND);
            }
            long nanos = Math.max(expiresAtNanos, moment.timeNanos());
            if (expiresAtNanos < key.get().expiresAtNanos() && !key.get().isRevoked()) {
                StoredKey after = key.get().endingBy(nanos);
                KeysEvent set = new KeysEvent.KeyExpirySet(this, after);
                StoredKey ended = expiresAtNanos == 0 ? after.revoked() : after.endingBy(expiresAtNanos);
                return ended.equals(after)
                        ? Outcome.logged(set)
                        : Outcome.preferring(new KeysEvent.KeyEnded(this, ended), set);
            }
            return expiresAtNanos > key.get().expiresAtNanos()
                    ? Outcome.refused(KeysRejection.EXPIRY_EXTENDED)
                    : Outcome.answered(Answer.done(key.get().shown()));
        }
    }

    /**
     * Removes a key.
     *
     * @param visible the tenant whose keys the sender manages
     */
    @Message(value = 0x0B03, format = 3)
    record RemoveKey(String keyId, long visible) implements KeysCommand, FreesSpace {
        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            return state.find(keyId, visible).isPresent()
                    ? Outcome.logged(new KeysEvent.KeyRemoved(this))
                    : Outcome.refused(KeysRejection.KEY_NOT_FOUND);
        }
    }

    /** Stores the secret that signs tokens, unless there is one. Sent by the node. */
    @Message(value = 0x0B04, format = 3)
    record SetTokenSecret(String secret) implements KeysCommand {
        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            return state.head().secret().isEmpty()
                    ? Outcome.logged(new KeysEvent.TokenSecretSet(this))
                    : Outcome.answered(KeysEvent.NOTHING);
        }
    }

    /** Adds an action to the audit trail. Sent by the node. */
    @Message(value = 0x0B05, format = 3)
    record RecordAction(
            int tenant,
            String keyId,

            @Property(value = "", max = RecordAction.CHARS_MAX)
            String action,

            int status) implements KeysCommand {
        static final int CHARS_MAX = 1_000;

        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            return Outcome.logged(new KeysEvent.ActionRecorded(
                    this,
                    state.tally(Keys.EVERY_TENANT).lastAction(),
                    state.tally(Integer.toUnsignedLong(tenant)).lastAction()));
        }
    }

    /** Stores the secrets of a {@code KeyRing}, unless another node has changed {@code replaced} first. */
    @Message(value = 0x0B06, format = 6)
    record ReplaceTokenSecret(String replaced, String secret, long sinceMillis, String previous, int incarnation)
            implements KeysCommand {
        @Override
        public Outcome<Keys> decide(Keys state, Moment moment) {
            return state.head().secret().equals(replaced)
                    ? Outcome.logged(new KeysEvent.TokenSecretReplaced(this))
                    : Outcome.answered(KeysEvent.NOTHING);
        }
    }
}
