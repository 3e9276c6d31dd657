package io.windlass.server.restart;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.restart.Letters.Bug;
import io.windlass.server.restart.Letters.Letter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A partition with {@link Letters} and another feature. */
final class Office {
    private final SimulatedDisk disk = new SimulatedDisk(() -> 0);
    private final Letters letters;
    private final Machine machine;

    Office() {
        this(Bug.NONE);
    }

    /** Creates a partition whose feature throws at {@code bug}, whatever is sent. */
    Office(Bug bug) {
        letters = new Letters(bug);
        List<Feature<?>> features = List.of(letters, FormatFeature.ONLY);
        machine = new Machine(disk, Limits.State.DEFAULT, features).boot();
    }

    Machine machine() {
        return machine;
    }

    /** Kills the process and restarts it from the log. */
    void restart() {
        disk.kill();
        disk.restart();
        machine.boot();
    }

    /** Sends letters so that they wait for the same frame; returns the answers in their order. */
    @SuppressWarnings("ListRemoveAmbiguous")
    List<Answer> send(Letter... all) {
        Answer[] answers = new Answer[all.length];
        List<Integer> open = new ArrayList<>();
        for (int i = 0; i < all.length; i++) {
            int index = i;
            open.add(index);
            submit(all[i], reply -> {
                answers[index] = reply.answer();
                open.remove((Integer) index);
            });
        }
        machine.runUntil(open::isEmpty);
        return List.of(answers);
    }

    void submit(Letter letter, Consumer<Reply> onReply) {
        machine.partition().submit(letters, letter, onReply);
    }

    /** Like {@link #send}, but as packed commands. */
    List<Answer> sendPacked(Letter... all) {
        PackedLetters packed = new PackedLetters(List.of(all));
        List<String> done = new ArrayList<>();
        machine.partition().submit(letters, packed, packed.places(), () -> done.add("all"));
        machine.runUntil(() -> !done.isEmpty());
        return packed.answers();
    }

    Answer ask(Question<String> question) {
        List<Reply> replies = new ArrayList<>();
        machine.partition().ask(letters, question, replies::add);
        machine.runUntil(() -> !replies.isEmpty());
        return replies.get(0).answer();
    }
}
