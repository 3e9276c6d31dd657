package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What the comparison of releases hides, and what it reports. */
class AnswerComparisonTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void anAddedMemberIsNoChangeButARemovedOrChangedOneIs() throws IOException {
        assertEquals("", differences("{'a':{'b':1}}", "{'a':{'b':1,'c':2},'d':3}"));
        assertEquals("/body/a/b null absent", differences("{'a':{'b':null}}", "{'a':{}}"));
        assertEquals("/body/a 1 '1'", differences("{'a':1}", "{'a':'1'}"));
    }

    @Test
    void anAddedMemberOfDataIsAChange() throws IOException {
        assertEquals("/body/metadata/tier absent 1", differences("{'metadata':{}}", "{'metadata':{'tier':1}}"));
    }

    @Test
    void anAddedMemberIsAChangeForAUser() throws IOException {
        AnswerComparison forUser = new AnswerComparison(Duration.ZERO, (list, item) -> false, true);

        assertEquals(
                1,
                forUser.between(JSON.readTree("{}"), JSON.readTree("{\"email\":1}"))
                        .size());
    }

    @Test
    void anAddedOrMissingItemIsOneDifference() throws IOException {
        assertEquals("/body/1 absent 9", differences("[1,2,3]", "[1,9,2,3]"));
        assertEquals("/body/0(a) {'hold_id':'a'} absent", differences("[{'hold_id':'a'},2]", "[2]"));
    }

    @Test
    void theOrderOfTheLedgerCountsOnOnePartitionExceptForWorkInTheBackground() throws IOException {
        assertEquals("/body/0 1 2, /body/1 2 1", differences("[1,2]", "[2,1]"));
        assertEquals("", differences("[1,'payments:fees',2]", "[1,2,'payments:fees']"));
        assertEquals("", differences(4, "[1,2]", "[2,1]"));
        assertEquals("/body/0 1 3", differences(4, "[1,2]", "[2,3]"));
    }

    @Test
    void timesDifferByAtMostTheSkewAndChosenOnesNotAtAll() throws IOException {
        assertEquals("", differences("'at 2030-01-01T00:00:00Z'", "'at 2030-01-01T00:00:59.5Z'"));
        assertEquals(
                "/body '2030-01-01T00:00:00Z' '2030-01-01T00:01:01Z'",
                differences("'2030-01-01T00:00:00Z'", "'2030-01-01T00:01:01Z'"));
        assertEquals(
                "/body '2099-01-01T00:00:00Z' '2099-01-01T00:00:01Z'",
                differences("'2099-01-01T00:00:00Z'", "'2099-01-01T00:00:01Z'"));
    }

    @Test
    void aHiddenValueKeepsItsMemberAndAPositionItsPartition() throws IOException {
        assertEquals("", differences("{'receipt':'a','position':'1:7'}", "{'receipt':'b','position':'1:9'}"));
        assertEquals("/body/receipt '~STRING~' absent", differences("{'receipt':'a'}", "{}"));
        assertEquals("/body/position '1:~' '2:~'", differences("{'position':'1:7'}", "{'position':'2:7'}"));
    }

    private static String differences(String ofRelease, String ofBuild) throws IOException {
        return differences(1, ofRelease, ofBuild);
    }

    private static String differences(int partitions, String ofRelease, String ofBuild) throws IOException {
        Line line = Line.of(1, "GET /v1/transfers");
        DrawnValues drawn = new DrawnValues(partitions);
        return new AnswerComparison(Duration.ofMinutes(1), (list, item) -> drawn.mayMove(line, list, item), false)
                .between(drawn.hidden(line, answer(ofRelease)), drawn.hidden(line, answer(ofBuild))).stream()
                        .map(one -> one.member() + " " + one.ofRelease() + " " + one.ofBuild())
                        .collect(Collectors.joining(", "))
                        .replace('"', '\'');
    }

    private static ObjectNode answer(String body) throws IOException {
        return JSON.createObjectNode().set("body", JSON.readTree(body.replace('\'', '"')));
    }
}
