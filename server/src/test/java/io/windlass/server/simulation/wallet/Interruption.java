package io.windlass.server.simulation.wallet;

import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Neighbours;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node with three partitions that loses power once, at a chosen step of a request that spans
 * them. The client keeps retrying.
 */
final class Interruption {
    private static final int PARTITIONS = 3;
    private static final long AGAIN_NANOS = 50 * Scheduler.MILLI;
    private static final long PATIENCE_NANOS = 60 * Scheduler.SECOND;

    private final Scheduler scheduler = new Scheduler();
    private final Crossings crossings = new Crossings();
    private final List<Ledger> ledgers = new ArrayList<>();
    private final NodeUnderTest node;
    private final Answers answers;
    private Optional<Call> waiting = Optional.empty();
    private String told = "";

    Interruption() {
        Chance chance = new Chance(1);
        Drawn drawn = Stream.generate(() -> Drawn.of(chance))
                .filter(one -> one.partitions() == PARTITIONS && one.rounds() == 0)
                .findFirst()
                .orElseThrow();
        SharedChanges shared = new SharedChanges();
        for (int number = 1; number <= PARTITIONS; number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.node = new NodeUnderTest(
                scheduler, chance.fork(), drawn, Neighbours.NONE, new Lending.Honest(), ledgers, new Trace(scheduler));
        this.answers = new Answers(ledgers, () -> false);
    }

    /**
     * Makes the calls in sequence, and cuts the power after the given number of steps.
     *
     * @return whether there were as many
     */
    boolean deal(List<Call> accounts, List<Call> deal, int steps) {
        node.boot();
        accounts.forEach(call -> finish(call, -1));
        int left = steps;
        for (Call call : deal) {
            left = finish(call, left);
        }
        left = rest(left);
        Settlement.check(node, ledgers);
        answers.end();
        return left < 0;
    }

    /** The newest answer. */
    String told() {
        return told;
    }

    /** The posted balance of an account, minor units. */
    long posted(String accountId) {
        int home = Names.home(accountId, PARTITIONS);
        Account account = ledgers.get(home).balances().find(accountId).orElseThrow();
        Violation.unless(
                account.held().signum() == 0 && account.incoming().signum() == 0,
                () -> "something stays reserved: " + account);
        return account.posted().longValueExact();
    }

    /** Takes steps until a call is done; returns how many are left until the power fails. */
    private int finish(Call call, int steps) {
        waiting = Optional.of(call);
        send(call);
        int left = steps;
        long until = scheduler.now() + PATIENCE_NANOS;
        while (waiting.isPresent()) {
            left = step(left);
            Violation.unless(scheduler.now() < until, () -> "liveness: " + call + " is not done");
        }
        return left;
    }

    /** Runs steps until no transfer is on its way; returns the steps that are left. */
    private int rest(int steps) {
        int left = steps;
        long until = scheduler.now() + PATIENCE_NANOS;
        while (!node.isReady() || !crossings.areOver()) {
            left = step(left);
            Violation.unless(scheduler.now() < until, () -> "I18: stays open: " + crossings);
        }
        return left;
    }

    private int step(int left) {
        if (left == 0) {
            node.end(true);
            scheduler.after(Scheduler.SECOND, node::boot);
        }
        scheduler.step();
        return Math.max(-1, left - 1);
    }

    /** Sends a call, and again as long as it has no answer. */
    private void send(Call call) {
        if (!waiting.equals(Optional.of(call))) {
            return;
        }
        answers.sent(call);
        node.call(
                call,
                (reply, from) -> {
                    if (answers.isFinal(call, reply, from)) {
                        waiting = waiting.filter(other -> !other.equals(call));
                        told = JsonText.of(reply.answer());
                    }
                },
                refusal -> answers.unavailable(call, refusal));
        scheduler.after(AGAIN_NANOS, () -> send(call));
    }

    /** A call that opens an account. */
    static Call open(String accountId) {
        String kind = accountId.contains("bank") ? "external" : "customer";
        return new Call(Call.OPEN, Map.of("account_id", accountId, "currency", "USD", "kind", kind));
    }
}
