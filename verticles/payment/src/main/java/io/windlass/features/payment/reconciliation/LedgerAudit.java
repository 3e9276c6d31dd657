package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.PostedBalances;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares the wallet's accounts of payments with the payments, at one position of the log. */
public record LedgerAudit(
        @Tenant int tenant,

        @Since(4) @Property(value = "The wrong accounts to skip.", example = "0", defaultValue = "0")
        int offset)
        implements Survey<List<LedgerAudit.AccountMismatch>> {
    static final String PATH = "/v1/audit/payments";
    public static final Endpoint<Payments> ENDPOINT = RecordEndpoint.get(
                    721, PATH, Endpoint.Scope.READ, "Reconciles the ledger with the payments")
            .serves(LedgerAudit.class, form -> new Verb.Scan<>(RecordEndpoint.result(Findings.class), form::read));

    static final int LISTED_MAX = 100;

    /** The result of an audit. */
    public record Findings(
            @Property(value = "The number of accounts with a wrong balance.", example = "1")
            int mismatches,

            @Property("Up to 100 of them, from the offset on.")
            List<AccountMismatch> accounts)
            implements RecordDocument {}

    /** An account with a wrong balance. */
    record AccountMismatch(
            @Property(value = "The account.", example = "payments:fees:USD")
            String accountId,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The balance by the payments.", example = "0.75")
            String expected,

            @Property(value = "The balance in the ledger.", example = "0.50")
            String posted) {}

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<AccountMismatch> part(Cut cut, Moment moment) {
        Map<String, ExpectedBalances.Expected> expected = ExpectedBalances.of(cut, tenant);
        if (expected.isEmpty()) {
            return List.of();
        }
        Map<String, Long> balances = PostedBalances.of(cut, tenant, expected.keySet());
        List<AccountMismatch> wrong = new ArrayList<>();
        expected.forEach((id, account) -> {
            long posted = balances.getOrDefault(id, 0L);
            long surplus = account.surplus(posted);
            Denomination money = account.money();
            if (surplus != 0) {
                wrong.add(new AccountMismatch(id, money.code(), money.format(posted - surplus), money.format(posted)));
            }
        });
        return wrong;
    }

    @Override
    public Answer join(List<List<AccountMismatch>> parts) {
        List<AccountMismatch> wrong = parts.stream().flatMap(List::stream).toList();
        return Answer.done(new Findings(
                wrong.size(), wrong.stream().skip(offset).limit(LISTED_MAX).toList()));
    }

    /** Reads the answer of an audit as the mismatches of a reconciliation. */
    static List<Mismatch> mismatches(JsonMembers findings, List<Denomination> currencies) {
        List<Mismatch> found = new ArrayList<>();
        for (JsonMembers account : findings.objects("accounts")) {
            currencies.stream()
                    .filter(money -> account.text("currency").orElseThrow().equals(money.code()))
                    .forEach(money -> found.add(mismatch(account, money)));
        }
        return found;
    }

    private static Mismatch mismatch(JsonMembers account, Denomination money) {
        String expected = account.text("expected").orElseThrow();
        String posted = account.text("posted").orElseThrow();
        long surplus = Long.parseLong(posted.replace(".", "")) - Long.parseLong(expected.replace(".", ""));
        return Mismatch.found(
                Mismatch.Kind.LEDGER,
                account.text("account_id").orElseThrow(),
                expected + " " + money.code(),
                posted + " " + money.code(),
                surplus,
                money);
    }
}
