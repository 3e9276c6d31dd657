package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MajorityTest {
    @Test
    void twoOfFourNeitherCommitNorConfirmAReadAndThreeDo() {
        GroupRun four = new GroupRun(20, "n1", "n2", "n3", "n4");
        four.startAll();
        four.commit();
        MemberRun leader = four.leader();
        List<String> followers = four.followers();
        four.cut(followers.get(0));
        four.commit();

        four.cut(followers.get(1));
        List<Boolean> reads = new ArrayList<>();
        long sequence = leader.propose();
        leader.consensus().confirm(reads::add);
        four.time().pass(200);
        assertEquals(sequence - 1, leader.committed());
        assertEquals(List.of(), reads);

        four.heal();
        assertTrue(four.time().until(() -> leader.committed() == sequence, 2_000));
    }
}
