package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** The events of keys and of the audit trail. Numbers 0x0B81 to 0x0BFF, never reused. */
sealed interface KeysEvent extends RecordEvent<Keys> {
    /** The answer to the node's own commands. */
    Answer NOTHING = Answer.done();

    /** A key was made. */
    @Message(value = 0x0B81, format = 3)
    record KeyCreated(KeysCommand.CreateKey cause) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.put(made(moment));
        }

        @Override
        public Answer answer(Keys state, Moment moment) {
            return Answer.created(made(moment).shown());
        }

        private StoredKey made(Moment moment) {
            return cause.key().with(cause.key().expiresAtNanos(), moment.timeNanos());
        }
    }

    /** A key got an earlier expiry. */
    @Message(value = 0x0B82, format = 3)
    record KeyExpirySet(KeysCommand.ExpireKey cause, StoredKey key) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.put(key);
        }

        @Override
        public Answer answer(Keys state, Moment moment) {
            return Answer.done(key.shown());
        }
    }

    /** A key was revoked, or got an expiry that the time of the log has passed. */
    @Message(value = 0x0B90, format = 6)
    record KeyEnded(KeysCommand.ExpireKey cause, StoredKey key) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.put(key);
        }

        @Override
        public Answer answer(Keys state, Moment moment) {
            return Answer.done(key.shown());
        }
    }

    /** A key was removed. */
    @Message(value = 0x0B83, format = 3)
    record KeyRemoved(KeysCommand.RemoveKey cause) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.remove(cause.keyId());
        }

        @Override
        public Answer answer(Keys state, Moment moment) {
            return Answer.done(new Removed(cause.keyId(), true));
        }
    }

    /** The answer to a removal. */
    record Removed(
            @Property(value = "The id of the key.", example = "5f1c0a9e3b7d2c46")
            String keyId,

            @Property("Always true.") boolean removed)
            implements RecordDocument {}

    /** The cluster got the secret that signs tokens. */
    @Message(value = 0x0B84, format = 3)
    record TokenSecretSet(KeysCommand.SetTokenSecret cause) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.setSecret(cause.secret(), moment.timeNanos(), "", 0);
        }
    }

    /**
     * An action entered the audit trail.
     *
     * @param previous the sequence of the action before it; 0 if there is none
     * @param previousOfTenant the same among the actions of its tenant
     */
    @Message(value = 0x0B85, format = 3)
    record ActionRecorded(KeysCommand.RecordAction cause, long previous, long previousOfTenant) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.recorded(Keys.EVERY_TENANT, moment.sequence());
            state.recorded(Integer.toUnsignedLong(cause.tenant()), moment.sequence());
        }
    }

    /** The secret that signs tokens was rotated, or sealed with another key. */
    @Message(value = 0x0B86, format = 6)
    record TokenSecretReplaced(KeysCommand.ReplaceTokenSecret cause) implements KeysEvent {
        @Override
        public void evolve(Keys state, Moment moment) {
            state.setSecret(
                    cause.secret(), cause.sinceMillis() * Keys.NANOS_PER_MILLI, cause.previous(), cause.incarnation());
        }
    }
}
