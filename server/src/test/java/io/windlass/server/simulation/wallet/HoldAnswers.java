package io.windlass.server.simulation.wallet;

import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the answers to holds, groups and reversals: an id has one answer, the logged one (I7). */
final class HoldAnswers {
    private static final List<String> NOT_LOGGED = List.of(
            "not-supported-across-partitions",
            "hold-not-found",
            "hold-expired",
            "hold-already-captured",
            "hold-already-voided",
            "transfer-not-settled");

    private final Map<Ledger.Id, String> first = new HashMap<>();

    void check(Ledger ledger, Call call, Reply reply, String text) {
        Ledger.Id id = id(call);
        Optional<Ledger.Outcome> outcome = ledger.outcome(id);
        if (!call.is(Call.GROUP) && NOT_LOGGED.stream().anyMatch(text::startsWith)) {
            Violation.unless(outcome.isEmpty(), () -> "I7: " + id + " is logged, but " + text);
            return;
        }
        Violation.unless(outcome.isPresent(), () -> "I13: answered, not logged: " + text);
        String word = outcome.get().transfer().word();
        Violation.unless(
                text.startsWith(word.isEmpty() ? call.is(Call.HOLD) ? "CREATED " : "DONE " : word),
                () -> "I7: logged as " + word + ", told as " + text);
        Violation.unless(
                reply.position().endsWith(":" + outcome.get().sequence()), () -> "I7: another position: " + text);
        String other = first.putIfAbsent(id, text);
        Violation.unless(
                other == null || other.equals(text), () -> "I7: two answers for " + id + ": " + other + " and " + text);
    }

    private static Ledger.Id id(Call call) {
        if (call.is(Call.REVERSE)) {
            return new Ledger.Id(call.text("description"), call.text("transaction_id"));
        }
        String from = call.text("from_account");
        return call.is(Call.HOLD) || call.is(Call.GROUP)
                ? call.id()
                : new Ledger.Id(new Pledges.Id(from, call.text("hold_id")).scope(), call.text("transaction_id"));
    }
}
