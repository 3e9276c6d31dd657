package io.windlass.kernel.idempotency;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Generations;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * One step in the history of a key. It is logged only if it has the next number, so one of several senders wins.
 * Each is answered with the key's last note.
 *
 * @param key the hash of the key and its scope
 * @param number counts the notes of the key from 0, or is {@link #PEEK}
 * @param answer the encrypted answer as lines of Base64, if it is kept
 */
@Message(value = 0x0F10, format = 5)
public record KeyNote(Id128 key, int number, KeyState state, KeyAttempt attempt, List<String> answer)
        implements RecordCommand<Rows<long[]>>, IdempotentCommand<Rows<long[]>>, KeyClaim {
    /** The number of a note that is never logged, so that a full node answers it. */
    public static final int PEEK = -1;

    /** The member of an answer that has the text for {@link #parse}. */
    public static final String MEMBER = "note";

    static final List<MessageType<Command<Rows<long[]>>>> TYPES = MessageTypes.of(KeyNote.class);

    private static final int USUAL_BYTES = 512;

    /** The state of a key after a note. */
    public enum KeyState implements StoredCode {
        /** The request has changed nothing, so any request may take the key. */
        @Code(0)
        FREE,
        /** An attempt has begun. */
        @Code(1)
        BEGUN,
        /** The attempt has ended with a pending or unknown outcome. */
        @Code(2)
        UNDECIDED,
        /** The request has its final answer. */
        @Code(3)
        ANSWERED
    }

    /**
     * One arrival of a request.
     *
     * @param id a random number
     * @param request the hashes of the request's parts
     */
    public record KeyAttempt(long id, long timeMillis, List<Long> request) {}

    public static KeyNote parse(String text) {
        return decode(new Source(Base64.getDecoder().decode(text)));
    }

    public static KeyNote decode(Source source) {
        return (KeyNote) TYPES.get(0).read(source);
    }

    /** This note with another number. */
    public KeyNote at(int other) {
        return new KeyNote(key, other, state, attempt, answer);
    }

    /** The note that ends this one's attempt. */
    public KeyNote ended(KeyState end, List<String> lines) {
        return new KeyNote(key, number + 1, end, attempt, lines);
    }

    public Route route() {
        return Route.of(0, Long.toHexString(key.low()));
    }

    @Override
    public boolean isFreeing() {
        return number == PEEK;
    }

    @Override
    public Growth growth(Rows<long[]> notes) {
        return Growth.NONE;
    }

    @Override
    public int bytes() {
        return USUAL_BYTES + answer.stream().mapToInt(String::length).sum();
    }

    @Override
    public long touch(Rows<long[]> notes) {
        return notes.need(row(Math.max(0, number)));
    }

    @Override
    public Outcome<Rows<long[]>> decide(Rows<long[]> notes, Moment moment) {
        int count = Generations.count(one -> notes.lookUp(row(one)).isPresent());
        if (number == count) {
            return Outcome.logged(new KeyNoted(this));
        }
        return count == 0
                ? Outcome.answered(shown())
                : new Outcome.Recalled<>(notes.lookUp(row(count - 1)).orElseThrow()[IdempotencyFeature.SEQUENCE]);
    }

    @Override
    public Optional<Event<Rows<long[]>>> ifFirst(Rows<long[]> notes) {
        return notes.contains(row(0)) ? Optional.empty() : Optional.of(new KeyNoted(this));
    }

    @Override
    public Optional<Answer> mismatch(Rows<long[]> notes, Event<Rows<long[]>> last, Moment moment) {
        return Optional.empty();
    }

    private Key row(int one) {
        return new Key(key.high(), key.low(), one, 0);
    }

    private Answer shown() {
        return Answer.done(out -> {
            Sink sink = new Sink(bytes());
            write(sink);
            out.text(MEMBER, Base64.getEncoder().encodeToString(sink.toBytes()));
        });
    }

    @Message(value = 0x0F90, format = 5)
    record KeyNoted(KeyNote cause) implements RecordEvent<Rows<long[]>> {
        @Override
        public void evolve(Rows<long[]> notes, Moment moment) {
            notes.add(new long[] {cause.key.high(), cause.key.low(), cause.number, moment.sequence()});
        }

        @Override
        public Answer answer(Rows<long[]> notes, Moment moment) {
            return cause.shown();
        }
    }
}
