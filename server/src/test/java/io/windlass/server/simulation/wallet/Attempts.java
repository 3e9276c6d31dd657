package io.windlass.server.simulation.wallet;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the attempts at each transfer over all protocols. A transfer whose attempts were all
 * answered as not executed never happened, and at most one attempt is reported as the first.
 */
final class Attempts {
    private final List<Ledger> ledgers;

    /** The number of attempts. */
    private final Map<Ledger.Id, Integer> sent = new HashMap<>();

    /** The number of attempts that may still be executed. */
    private final Map<Ledger.Id, Integer> open = new HashMap<>();

    /** The transfers whose outcome a client was told. */
    private final Set<Ledger.Id> decided = new HashSet<>();

    Attempts(List<Ledger> ledgers) {
        this.ledgers = ledgers;
    }

    void sent(Call call) {
        if (call.is(Call.TRANSFER)) {
            check(call.id());
            open.merge(call.id(), 1, Integer::sum);
            sent.merge(call.id(), 1, Integer::sum);
        }
    }

    void unavailable(Call call, Unavailable answer) {
        boolean mayBeExecuted = answer.reason() == Reason.OUTCOME_UNKNOWN || answer.reason() == Reason.FAILED;
        if (!mayBeExecuted) {
            notExecuted(call);
        }
    }

    /** Records an attempt that was answered as not executed. */
    void notExecuted(Call call) {
        if (call.is(Call.TRANSFER)) {
            open.computeIfPresent(call.id(), (id, attempts) -> attempts - 1);
            check(call.id());
        }
    }

    /** An attempt got the outcome of its id, as the first one or a later one. */
    void decided(Call call, boolean replayed) {
        Ledger.Id id = call.id();
        if (replayed) {
            Violation.unless(sent.get(id) > 1, () -> "I7: the only attempt is called a replay: " + id);
        } else {
            Violation.unless(decided.add(id), () -> "I7: two attempts were told to be the first: " + id);
        }
    }

    /** Checks that no transfer reported as not executed appears later. */
    void end() {
        open.keySet().forEach(this::check);
    }

    private void check(Ledger.Id id) {
        Violation.unless(
                open(id) > 0 || !open.containsKey(id) || !happened(id),
                () -> "refused: " + id + " was answered as not executed, and is logged");
    }

    private int open(Ledger.Id id) {
        return open.getOrDefault(id, 0);
    }

    private boolean happened(Ledger.Id id) {
        int home = Names.home(id.source(), ledgers.size());
        return ledgers.get(home).outcome(id).isPresent();
    }
}
