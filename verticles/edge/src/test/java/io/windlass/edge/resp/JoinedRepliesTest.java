package io.windlass.edge.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinedRepliesTest {
    private final JoinedReplies joined = new JoinedReplies();

    @Test
    void theAnswerToTheWholeIsTheSumOfItsParts() {
        joined.expect(2);
        joined.expect(1);
        assertEquals(Optional.empty(), joined.add(number(1_000)));
        assertEquals(":1007\r\n", written(joined.add(number(7))));
        assertEquals(":5\r\n", written(joined.add(number(5))));
    }

    @Test
    void aPartThatIsRefusedRefusesTheWhole() {
        joined.expect(3);
        joined.add(number(1));
        joined.add(Unavailable.FAILED);
        assertEquals(Optional.of(Unavailable.FAILED), joined.add(number(1)));
    }

    private static Answer number(long value) {
        return Answer.done(out -> out.number("count", value));
    }

    private static String written(Optional<Answer> answer) {
        Sink out = new Sink(1);
        Answer.Accepted accepted = (Answer.Accepted) answer.orElseThrow();
        new RespWriter(out, RespWriter.RESP2).document(accepted.document());
        return new String(out.toBytes(), StandardCharsets.ISO_8859_1);
    }
}
