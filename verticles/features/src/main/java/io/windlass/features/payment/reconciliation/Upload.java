package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.Home;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.SettlementItem;
import io.windlass.features.payment.state.UtcDay;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.PageRequest;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An uploaded settlement file: a question that compares it, then a command with the result. */
public final class Upload implements Question<Payments> {
    public static final String UNREADABLE = "unreadable-file";
    static final String SANDBOX = "sandbox";
    static final String STRIPE = "stripe";
    private static final int REFERENCE_BYTES_MAX = 256;

    private final int tenant;
    private final UtcDay day;
    private final String psp;
    private final List<SettlementFile.Line> lines;
    private final Map<String, Denomination> currencies = new HashMap<>();
    private Optional<BookCommand.Reconcile> result = Optional.empty();

    private Upload(int tenant, UtcDay day, String psp, List<SettlementFile.Line> lines) {
        this.tenant = tenant;
        this.day = day;
        this.psp = psp;
        this.lines = lines;
    }

    static Read<Verb.Preparation<Payments>> preparation(
            PageRequest request, UtcDay day, PaymentSettings settings) {
        String psp =
                request.parameters()
                        .getOrDefault("psp", settings.stripe().isUsed() ? STRIPE : SANDBOX);
        if (!psp.equals(SANDBOX) && !psp.equals(STRIPE)) {
            return Read.bad(FieldType.INVALID_FIELD, "psp", "psp must be sandbox or stripe");
        }
        SettlementFile file = SettlementFile.read(request.body());
        if (!file.isReadable()) {
            return Read.bad(UNREADABLE, "", file.trouble());
        }
        return new Upload(request.tenant(), day, psp, file.lines()).check(request);
    }

    private Read<Verb.Preparation<Payments>> check(PageRequest request) {
        for (SettlementFile.Line line : lines) {
            if (line.reference().getBytes(StandardCharsets.UTF_8).length > REFERENCE_BYTES_MAX) {
                return new Read.Bad<>(unreadable(line, "the reference has more than 256 bytes"));
            }
            if (Denomination.of(request, "currency", line.currency())
                    instanceof Read.Good<Denomination> money) {
                currencies.put(line.currency(), money.value());
            } else if (!line.currency().isEmpty()) {
                return new Read.Bad<>(unreadable(line, "unknown currency " + line.currency()));
            }
        }
        return Read.good(
                new Verb.Preparation<>(
                        Home.ask(tenant, this), () -> Home.intent(tenant, result.orElseThrow())));
    }

    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        return new Finding.Found<>(compare(committed));
    }

    private Answer compare(Payments committed) {
        Optional<List<SettlementItem>> book = day.entries(committed.oursByTime, tenant);
        if (book.isEmpty()) {
            return Answer.rejected(PaymentRejection.DAY_TOO_LARGE);
        }
        List<Denomination> used = committed.currencies(tenant);
        Comparison comparison = new Comparison(committed, tenant);
        for (SettlementFile.Line line : lines) {
            Optional<Denomination> money = money(line, committed, used);
            if (money.isEmpty()) {
                return unreadable(line, "the currency is unclear: add a column currency");
            }
            Optional<Long> units = SettlementFile.units(line.amount(), money.get().scale());
            if (units.isEmpty()) {
                return unreadable(
                        line,
                        "not an amount of " + money.get().code() + ": '" + line.amount() + "'");
            }
            comparison.add(
                    SettlementItem.of(
                            tenant, line.kind(), line.reference(), money.get(), units.get(), 0),
                    line.isFailed());
        }
        comparison.finish(book.get(), psp.equals(STRIPE));
        result =
                Optional.of(
                        new BookCommand.Reconcile(
                                tenant, day, comparison.counts(), comparison.kept(0), psp));
        return Answer.done(out -> {});
    }

    /** A line without a currency has that of our entry, or the only one that the sellers use. */
    private Optional<Denomination> money(
            SettlementFile.Line line, Payments committed, List<Denomination> used) {
        if (!line.currency().isEmpty()) {
            return Optional.of(currencies.get(line.currency()));
        }
        return used.size() == 1
                ? Optional.of(used.get(0))
                : committed
                        .ours
                        .find(SettlementItem.Id.of(tenant, line.kind(), line.reference()))
                        .map(SettlementItem::money);
    }

    private static Malformed unreadable(SettlementFile.Line line, String reason) {
        return new Malformed(
                UNREADABLE, "", "row " + line.row() + ": " + Payment.Attempt.shortened(reason));
    }
}
