package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An uploaded settlement file. A worker reads each part, the partition compares its lines a few at
 * a time, and a command stores the result after the last one.
 */
public final class Upload implements Page.Parts<Payments>, Question<Payments> {
    public static final String UNREADABLE = "unreadable-file";

    static final String SANDBOX = "sandbox";
    static final String STRIPE = "stripe";

    private static final int REFERENCE_BYTES_MAX = 300;
    private static final int LINES_MAX = 3_000_000;
    private static final int MISMATCHES_MAX = 100_000;

    /** The lines or entries of one step. A plan makes 16 in a row, during which its loop may read no socket. */
    private static final int STEP = 100;

    /** The mismatches of one command. */
    private static final int STORED = 500;

    /** A part with its text and its lines. */
    private static final int PART_BYTES = 4 << 20;

    private static final Answer GO_ON = Answer.done();

    private final PageRequest request;
    private final UtcDay day;
    private final Optional<String> namedPsp;
    private final FileOptions options;
    private final SettlementFile file;

    private final ArrayDeque<SettlementColumns.Line> lines = new ArrayDeque<>();
    private final Map<String, Denomination> currencies = new HashMap<>();
    private Optional<Comparison> begun = Optional.empty();
    private boolean isEnding;
    private boolean isCompared;
    private long missingFromNanos;

    Upload(PageRequest request, UtcDay day, Optional<String> namedPsp, FileOptions options) {
        this.request = request;
        this.day = day;
        this.namedPsp = namedPsp;
        this.options = options;
        this.file = new SettlementFile(options);

        this.missingFromNanos = day.firstNanos();
    }

    /** The reading of a part that runs {@code plan}, or is refused. */
    static Page.Reading<Payments> reading(Read<Plan<Payments>> plan) {
        return new Page.Reading<>(
                new Verb.Run<>(RecordEndpoint.result(Reconciliation.Shown.class), ignored -> plan),
                answer -> Optional.empty());
    }

    @Override
    public Page.Reading<Payments> next(byte[] bytes, boolean isLast) {
        isEnding = isLast;
        return reading(file.read(bytes, isLast).then(this::queue));
    }

    @Override
    public long memoryBytes() {
        return PART_BYTES + begun.map(Comparison::memoryBytes).orElse(0L);
    }

    private Read<Plan<Payments>> queue(List<SettlementColumns.Line> more) {
        if (begun.map(one -> one.counts().lines()).orElse(0) + more.size() > LINES_MAX) {
            return Read.bad(UNREADABLE, "", "the file has more than 3,000,000 lines");
        }
        for (SettlementColumns.Line line : more) {
            Optional<String> trouble = trouble(line);
            if (trouble.isPresent()) {
                return new Read.Bad<>(unreadable(line.row(), trouble.get()));
            }
        }
        lines.addAll(more);
        return Read.good(partitions -> step());
    }

    private Optional<String> trouble(SettlementColumns.Line line) {
        if (line.reference().getBytes(StandardCharsets.UTF_8).length > REFERENCE_BYTES_MAX) {
            return Optional.of("the reference is longer than any id");
        }
        if (options.decimalMark().flatMap(line.amount()::value).isEmpty()
                && options.decimalMark().isPresent()) {
            return Optional.of("'" + line.amount().text() + "' does not have the decimal_mark of the request");
        }
        String code = code(line);
        if (code.isEmpty() || currencies.containsKey(code)) {
            return Optional.empty();
        }
        if (Denomination.of(request, "currency", code) instanceof Read.Good<Denomination> money) {
            currencies.put(code, money.value());
            return Optional.empty();
        }
        return Optional.of("unknown currency " + Payment.Attempt.shortened(code));
    }

    /**
     * The currency that a line names by its column, or else by its amount; empty if it names none.
     */
    private static String code(SettlementColumns.Line line) {
        List<String> meant = line.amount().currencies();
        return line.currency().isEmpty() && meant.size() == 1 ? meant.get(0) : line.currency();
    }

    private Step<Payments, Answer> step() {
        if (!lines.isEmpty() || (isEnding && !isCompared)) {
            return Plan.ask(Home.route(request.tenant()), this).then(this::step);
        }
        if (!isEnding) {
            return Plan.done(GO_ON);
        }
        int tenant = request.tenant();
        Comparison comparison = begun.orElseThrow();
        String psp = comparison.isStripe() ? STRIPE : SANDBOX;
        List<Mismatch> found = comparison.kept();
        Step<Payments, Answer> store = Plan.submit(Home.intent(
                        tenant, new BookCommand.Reconcile(tenant, day, comparison.counts(), part(found, 0), psp)))
                .then(answer -> storeRest(answer, found, STORED));
        return Plan.submit(Home.intent(tenant, new ModeCommand.OpenBooks(tenant, Psp.SANDBOX)))
                .then(() -> store);
    }

    private Step<Payments, Answer> storeRest(Answer answer, List<Mismatch> found, int offset) {
        if (offset >= found.size()) {
            return Plan.done(answer);
        }
        Reconciliation.Id id = ((Reconciliation.Shown) ((Answer.Accepted) answer).document()).id();
        return Plan.submit(Home.intent(id.tenant(), new BookCommand.AddMismatches(id, offset, part(found, offset))))
                .then(() -> storeRest(answer, found, offset + STORED));
    }

    private static List<Mismatch> part(List<Mismatch> found, int offset) {
        return List.copyOf(found.subList(offset, Math.min(found.size(), offset + STORED)));
    }

    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        if (begun.isEmpty()) {
            boolean isStripe = namedPsp.map(STRIPE::equals)
                    .orElse(committed.shownPsp(request.tenant()).isStripe());
            boolean checksDay = !request.parameters().getOrDefault("date", "").isEmpty();
            begun = Optional.of(new Comparison(request.tenant(), isStripe, day, checksDay));
        }
        Comparison comparison = begun.get();
        if (comparison.doubts() > MISMATCHES_MAX) {
            return new Finding.Found<>(
                    new Malformed(UNREADABLE, "", "more than 100,000 entries differ: check date, psp and the columns"));
        }
        if (!lines.isEmpty()) {
            return new Finding.Found<>(compare(committed, comparison));
        }
        if (missingFromNanos > day.lastNanos()) {
            isCompared = !comparison.screen(committed, STEP);
        } else if (!comparison.judge(committed, STEP)) {
            long last = Math.min(day.lastNanos(), committed.oursByTime.end(request.tenant(), missingFromNanos, STEP));
            comparison.findMissing(
                    committed,
                    committed.oursByTime.between(request.tenant(), missingFromNanos, last, Integer.MAX_VALUE));
            missingFromNanos = last + 1;
        }
        return new Finding.Found<>(GO_ON);
    }

    private Answer compare(Payments committed, Comparison comparison) {
        List<Denomination> used = committed.currencies(request.tenant());
        committed
                .archive()
                .readEach(
                        lines.stream().limit(STEP).toList(),
                        line -> comparison.fetch(committed, line.kind(), line.reference()));
        for (int i = 0; i < STEP && !lines.isEmpty(); i++) {
            SettlementColumns.Line line = lines.remove();
            Optional<Denomination> money = money(line, committed, used);
            List<String> meant = line.amount().currencies();
            if (money.isEmpty()) {
                return unreadable(line.row(), "the currency is unclear: add a column currency");
            }
            if (!meant.isEmpty() && !meant.contains(money.get().code())) {
                return unreadable(
                        line.row(),
                        "'" + line.amount().text() + "' is not an amount of "
                                + money.get().code());
            }
            Read<Long> units =
                    line.amount().units(options.isMinor() ? 0 : money.get().scale(), file.decimalMark());
            if (units instanceof Read.Bad<Long> bad) {
                return unreadable(line.row(), bad.why().detail());
            }
            comparison.add(
                    committed,
                    SettlementItem.of(
                            request.tenant(), line.kind(), line.reference(), money.get(), units.orElseThrow(), 0),
                    line.verdict());
        }
        return GO_ON;
    }

    /** A line without a currency has that of our entry, or the only one that the sellers use. */
    private Optional<Denomination> money(SettlementColumns.Line line, Payments committed, List<Denomination> used) {
        if (!code(line).isEmpty()) {
            return Optional.of(currencies.get(code(line)));
        }
        return used.size() == 1
                ? Optional.of(used.get(0))
                : committed
                        .ours
                        .find(SettlementItem.Id.of(request.tenant(), line.kind(), line.reference()))
                        .map(SettlementItem::money);
    }

    static Malformed unreadable(long row, String reason) {
        return new Malformed(UNREADABLE, "", "row " + row + ": " + reason);
    }
}
