package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members confirm reads while the lead moves and the link to the old leader is slow. */
class StrongReadAtHandOverTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int ROUNDS = 50;

    private final GroupRun group = new GroupRun(20, NODES.toArray(String[]::new));
    private final List<String> stale = new ArrayList<>();
    private int confirmed;

    @BeforeEach
    void start() {
        group.startAll();
        group.commit();
        group.converge();
    }

    @Test
    void aReadAtADeposedLeaderDoesNotJoinTheRoundThatAFollowerHasBegun() {
        MemberRun old = group.leader();
        read(group.member(group.follower()));
        // The question is on its way when the link slows down.
        group.time().after(50_000, () -> group.delayTo(old.name(), 200));
        group.time().pass(1);
        old.consensus().handOver(Optional.empty());
        assertTrue(group.time().until(() -> group.leader() != old, 3_000));
        group.commit();

        read(old);
        group.time().pass(3_000);

        assertEquals(List.of(), stale);
    }

    @Seeds(100)
    void aConfirmedReadSeesEveryWriteThatWasAcknowledgedBeforeIt(long seed) {
        Random random = new Random(seed);

        for (int round = 0; round < ROUNDS; round++) {
            MemberRun old = group.leader();
            MemberRun follower = group.member(group.follower());
            List<Runnable> steps = new ArrayList<>(List.of(
                    () -> group.delayTo(old.name(), random.nextInt(300)),
                    () -> old.consensus().handOver(Optional.empty()),
                    () -> read(follower),
                    () -> read(old),
                    this::write));
            Collections.shuffle(steps, random);
            for (Runnable step : steps) {
                step.run();
                pause(random);
            }
            group.time().pass(300);
            group.delayTo(old.name(), 0);
            group.time().pass(300);
        }

        assertEquals(List.of(), stale);
        assertTrue(confirmed > 0, "no read was confirmed");
    }

    /** From a tenth of the time that a message takes to a thousand times that. */
    private void pause(Random random) {
        AtomicBoolean isOver = new AtomicBoolean();
        group.time().after(10_000L << random.nextInt(14), () -> isOver.set(true));
        group.time().until(isOver::get, 1_000);
    }

    private void write() {
        NODES.stream().map(group::member).filter(MemberRun::decides).forEach(MemberRun::propose);
    }

    private void read(MemberRun member) {
        long acknowledged = NODES.stream()
                .mapToLong(name -> group.member(name).committed())
                .max()
                .orElseThrow();
        member.consensus().confirm(isCurrent -> {
            confirmed += isCurrent ? 1 : 0;
            if (isCurrent && member.committed() < acknowledged) {
                stale.add(member.name() + " sees " + member.committed() + " of " + acknowledged);
            }
        });
    }
}
