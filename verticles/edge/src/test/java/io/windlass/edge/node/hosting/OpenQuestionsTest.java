package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Every question to a member of a replication group has one answer, also when it stops. */
class OpenQuestionsTest {
    private final OpenQuestions questions = new OpenQuestions();
    private final List<Consumer<Boolean>> asked = new ArrayList<>();
    private final List<Boolean> answers = new ArrayList<>();

    @Test
    void theAnswerIsThatOfTheMember() {
        questions.ask(asked::add, answers::add);
        asked.get(0).accept(true);
        questions.end();
        assertEquals(List.of(true), answers);
    }

    @Test
    void aMemberThatStopsHasSaidNo() {
        questions.ask(asked::add, answers::add);
        questions.end();
        asked.get(0).accept(true);
        questions.ask(asked::add, answers::add);
        assertEquals(List.of(false, false), answers);
        assertEquals(1, asked.size(), "a member that has stopped is not asked");
    }
}
