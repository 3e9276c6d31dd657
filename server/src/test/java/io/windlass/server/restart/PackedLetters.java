package io.windlass.server.restart;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.restart.Letters.Bug;
import io.windlass.server.restart.Letters.Letter;
import io.windlass.server.restart.Letters.Sent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A packed batch of letters; those without a bug take the fast path. */
final class PackedLetters implements PackedItems<String> {
    private final List<Letter> letters;
    private final Answer[] answers;

    PackedLetters(List<Letter> letters) {
        this.letters = letters;
        this.answers = new Answer[letters.size()];
    }

    /** The indexes of all of them. */
    int[] places() {
        return IntStream.range(0, letters.size()).toArray();
    }

    List<Answer> answers() {
        return List.of(answers);
    }

    @Override
    public int count() {
        return letters.size();
    }

    @Override
    public int commandBytes() {
        return 64;
    }

    @Override
    public int partition(int index, int partitions) {
        return 0;
    }

    @Override
    public long prefetch(String state, int[] group) {
        long touched = 0;
        for (int index : group) {
            touched += letters.get(index).touch(state);
        }
        return touched;
    }

    @Override
    public Optional<Event<String>> usual(String state, int index, Moment moment) {
        Letter letter = letters.get(index);
        letter.bug().here(Bug.DECIDE);
        return Optional.of(new Sent(letter.bytes(), letter.bug()));
    }

    @Override
    public Command<String> command(int index) {
        return letters.get(index);
    }

    @Override
    public void logged(int index, Event<String> event, Moment moment) {
        answered(index, event.answer("", moment), false);
    }

    @Override
    public void answered(int index, Answer answer, boolean replayed) {
        answers[index] = answer;
    }

    @Override
    public Optional<Unavailable.Reason> unavailable(int index) {
        return answers[index] instanceof Unavailable unavailable ? Optional.of(unavailable.reason()) : Optional.empty();
    }
}
