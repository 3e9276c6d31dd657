package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.Up;
import io.windlass.server.simulation.harness.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks every answer against the ledger on arrival: no answer precedes its commit (I13), an id has
 * one answer, byte for byte (I7), and reads match the model.
 */
public final class Answers {
    private static final String MISMATCH = "idempotency-mismatch";

    private final List<Ledger> ledgers;
    private final BooleanSupplier full;
    private final Attempts attempts;
    private final PackedAnswers packed;
    private final HoldAnswers holds = new HoldAnswers();
    private final Map<Ledger.Id, String> first = new HashMap<>();

    /**
     * Checks against these ledgers, one for each partition.
     *
     * @param full whether a disk may be without space
     */
    public Answers(List<Ledger> ledgers, BooleanSupplier full) {
        this.ledgers = ledgers;
        this.full = full;
        this.attempts = new Attempts(ledgers);
        this.packed = new PackedAnswers(attempts);
    }

    /** Returns the committed sequence of the partition that serves the call. */
    public long sent(Call call) {
        attempts.sent(call);
        if (call.isPrepared()) {
            return 0;
        }
        return ledgers.get(Names.home(call, ledgers.size())).size();
    }

    /** The leader has seen all that had committed anywhere when the command was sent. */
    public void isNew(Call call, Reply reply, long known) {
        // A plan that ends early has the positions of other partitions, whose sequences are unrelated to this one.
        boolean isNew = reply.positions().stream()
                .filter(position -> position.partition() >= ledgers.get(0).partition())
                .filter(position -> known == 0
                        || !(reply.answer() instanceof Unavailable)
                        || Lineage.index(position.partition()) == Names.home(call, ledgers.size()))
                .allMatch(position -> position.sequence() >= known);
        Violation.unless(
                isNew || reply.answer().equals(SharedTable.STALE) || isOfFirst(reply) || !call.isCommand(),
                () -> "an old answer: " + call + " got " + reply + " behind " + known);
    }

    /** Checks an answer that says the call was not executed, or that its outcome is unknown. */
    public void unavailable(Call call, Unavailable answer) {
        boolean mayBeFull = call.isCommand() && full.getAsBoolean();
        Violation.unless(
                answer.reason() != Unavailable.Reason.STORAGE_FULL || mayBeFull,
                () -> "storage: " + call + " is refused for want of space");
        attempts.unavailable(call, answer);
    }

    /** All calls have been made. */
    public void end() {
        attempts.end();
    }

    /** Returns true if the answer is final, false if the client must retry. */
    public boolean isFinal(Call call, Reply reply, Up node) {
        if (reply.answer() instanceof Unavailable answer) {
            unavailable(call, answer);
            return false;
        }
        String text = JsonText.of(reply.answer());
        if (text.startsWith("not-supported-across-partitions")) {
            return true;
        }
        if (reply.answer() instanceof Malformed malformed) {
            Violation.unless(
                    malformed.code().equals(Malformed.POSITION_EXPIRED), () -> call + " is malformed: " + text);
            int asked = node.home(call);
            expired(node.life(asked).ledger(), call.id(), node.oldest(asked));
            return true;
        }
        int home = call.isPrepared() ? partition(reply, node) : node.home(call);
        Life life = node.life(home);
        Ledger ledger = life.ledger();
        long sequence = sequence(reply.position());
        Violation.unless(
                sequence <= node.committed(home),
                () -> "I13: " + call + " was answered from " + sequence + ", not committed: " + text);
        // What had committed before may still be read from the log, and answered.
        boolean isGathered =
                call.isStriped() && (call.isPrepared() || call.fields().containsKey("account_id"));
        boolean isOld = isOfFirst(reply) || isGathered || call.is(Call.REGISTER) || !call.isCommand();
        Violation.unless(!life.hasFailed() || isOld, () -> "a failed replica has acknowledged " + call);
        if (call.isPrepared() && text.startsWith("transfer-not-found")) {
            return false;
        }
        if (call.isCommand() && text.startsWith("PENDING")) {
            has(text, at(ledger, sequence));
            return false;
        }
        switch (call.endpoint()) {
            case Call.TRANSFER -> transfer(ledger, call, reply, text);
            case Call.BALANCE -> balance(ledger, call, text, life.committed());
            case Call.LOOK_UP -> lookUp(ledger, call, text, sequence);
            case Call.REGISTER -> registered(call, text);
            case Call.CURRENCIES -> currencies(ledger, text, sequence);
            case Call.HOLD, Call.CAPTURE, Call.VOID, Call.GROUP, Call.REVERSE -> holds.check(ledger, call, reply, text);
            case Call.RESOLVE -> resolved(ledger, call, reply, sequence);
            default -> account(ledger, call, text, sequence);
        }
        return true;
    }

    /** A duplicate gets its original answer as long as the log has the event. */
    static void expired(Ledger ledger, Ledger.Id id, long oldest) {
        long sequence = ledger.outcome(id).map(Ledger.Outcome::sequence).orElse(0L);
        Violation.unless(sequence < oldest, () -> "I7: " + id + " is refused, whose event is kept: " + sequence);
    }

    /** Whether a reply reports the first use of an id. */
    private static boolean isOfFirst(Reply reply) {
        return reply.replayed() || JsonText.of(reply.answer()).startsWith(MISMATCH);
    }

    /** Returns true if the result of a packed transfer is final. */
    public boolean isFinal(Parcel parcel, Told told, Up node) {
        if (told.isUnavailable()) {
            unavailable(parcel.call(), PackedAnswers.unavailable(told));
            return false;
        }
        if (!told.isPending()) {
            packed.check(parcel, told, node);
        }
        return !told.isPending();
    }

    /** A change of a shared table is acknowledged only when every partition has it. */
    private void registered(Call call, String text) {
        if (text.startsWith("currency-exists-different")) {
            return;
        }
        for (Ledger ledger : ledgers) {
            Violation.unless(
                    ledger.currencies().containsKey(call.text("code")),
                    () -> "shared: partition " + ledger.partition() + " does not have " + text);
        }
    }

    private static void currencies(Ledger ledger, String text, long sequence) {
        ledger.currencies()
                .forEach((code, at) -> Violation.unless(
                        at > sequence || text.contains('"' + code + '"'), () -> "shared: " + code + " is not listed"));
    }

    private void transfer(Ledger ledger, Call call, Reply reply, String text) {
        Optional<Fact.Wanted> begun = ledger.crossings().wanted(call.id());
        if (begun.isPresent() && text.startsWith(MISMATCH)) {
            boolean isSame = begun.get().to().equals(call.text("to_account"))
                    && begun.get().amount() == call.minorUnits();
            Violation.unless(!isSame, "I7: the same transfer was called another: " + text);
            return;
        }
        Ledger.Outcome outcome =
                ledger.outcome(call.id()).orElseThrow(() -> new Violation("I13: answered, not logged: " + text));
        Balances.Transfer logged = outcome.transfer();
        boolean same = logged.to().equals(call.text("to_account")) && isAmount(logged, call);
        if (text.startsWith(MISMATCH)) {
            Violation.unless(!same, () -> "I7: the same transfer was called another: " + text);
            return;
        }
        Violation.unless(same, () -> "I7: another transfer got the answer of the first: " + text);
        attempts.decided(call, reply.replayed());
        String other = first.putIfAbsent(call.id(), text);
        Violation.unless(
                other == null || other.equals(text),
                () -> "I7: two answers for " + call.id() + ": " + other + " and " + text);
        has(text, at(ledger, outcome.sequence()));
        if (logged.word().isEmpty()) {
            hasBalance(text, "from_balance", logged.from(), logged.fromBalance());
            hasBalance(text, "to_balance", logged.to(), logged.toBalance());
            has(text, "\"time\":\"" + Timestamps.format(outcome.timeNanos()) + "\"");
        } else {
            Violation.unless(text.startsWith(logged.word() + " "), () -> "I7: logged otherwise: " + text);
        }
        long told = sequence(reply.position());
        Violation.unless(told == outcome.sequence(), () -> "I7: another position: " + text);
    }

    /** A read reflects the newest event that has committed on that replica. */
    private static void balance(Ledger ledger, Call call, String text, long committed) {
        String id = call.text("account_id");
        Optional<Account> there = ledger.balances().find(id, committed);
        if (there.isEmpty()) {
            Violation.unless(text.startsWith("account-not-found"), () -> "nobody opened " + text);
            return;
        }
        Account account = there.get();
        has(text, "\"posted\":\"" + account.text(account.posted()) + "\"");
        has(text, "\"available\":\"" + account.text(account.available()) + "\"");
        has(text, "\"version\":" + account.version() + ",");
        has(text, at(ledger, committed));
    }

    private static void lookUp(Ledger ledger, Call call, String text, long sequence) {
        if (text.startsWith("transfer-not-found")) {
            boolean there = ledger.outcome(call.id())
                    .filter(o -> o.sequence() <= sequence)
                    .isPresent();
            Violation.unless(!there, () -> "I13: a transfer is not found: " + call.id());
            return;
        }
        if (text.contains("\"PENDING\"")) {
            return;
        }
        Ledger.Outcome outcome =
                ledger.outcome(call.id()).orElseThrow(() -> new Violation("found, not logged: " + text));
        has(text, at(ledger, outcome.sequence()));
        has(text, outcome.transfer().word().isEmpty() ? "\"SUCCEEDED\"" : "\"REJECTED\"");
    }

    private static void resolved(Ledger ledger, Call call, Reply reply, long sequence) {
        String id = call.text("account_id");
        if (!(reply.answer() instanceof Answer.Accepted accepted)) {
            boolean there = ledger.balances().isOpened(id, sequence);
            Violation.unless(!there, () -> "I13: an account has no handle: " + id);
            return;
        }
        Account account = ledger.balances().find(id).orElseThrow(() -> new Violation("nobody opened " + id));
        Handles.Account told = Handles.Account.of(accepted);
        Violation.unless(
                told.handle() == account.handle() && told.currency() == account.currency(),
                () -> id + " is not " + told);
    }

    /** The account may have been opened after the position of the answer. */
    private static void account(Ledger ledger, Call call, String text, long sequence) {
        boolean known = ledger.balances().isOpened(call.text("account_id"), sequence);
        boolean missing = text.startsWith("account-not-found");
        Violation.unless(known != missing, () -> "I13: " + call + " got " + text);
    }

    static boolean isAmount(Balances.Transfer logged, Call call) {
        boolean yen = "JPY".equals(call.text("currency"));
        return logged.amount() == call.minorUnits()
                && yen == !call.text("amount").contains(".");
    }

    /** The partition that has answered, or its heir, counted from 0. */
    private static int partition(Reply reply, Up node) {
        return Lineage.index(
                Lineage.in(node.generation(), reply.positions().get(0).partition()));
    }

    private static String at(Ledger ledger, long sequence) {
        return "\"position\":\"" + ledger.partitionAt(sequence) + ":" + sequence + "\"";
    }

    private static void hasBalance(String text, String member, String account, String balance) {
        if (Names.STRIPED.contains(account)) {
            Violation.unless(!text.contains(member), () -> "the balance of a stripe: " + text);
        } else {
            has(text, '"' + member + "\":\"" + balance + '"');
        }
    }

    private static void has(String text, String part) {
        Violation.unless(text.contains(part), () -> "expected " + part + " in " + text);
    }

    private static long sequence(String position) {
        return Long.parseLong(position.substring(position.indexOf(':') + 1));
    }
}
