package io.windlass.server.demo;

import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.ApiForms;
import java.io.PrintStream;
import java.util.Locale;

/** The summary at the end, on standard output. */
record DemoSummary(PrintStream out) {

    /** Prints the result of a run. */
    void print(DemoRun.Result result) {
        VerdictCounts posted = result.posted();
        line("accounts", result.accounts());
        result.opened().refusals().forEach((code, count) -> line("  " + code, count));
        line("lines", posted.all());
        line("accepted", posted.count(Verdict.Kind.ACCEPTED));
        line("replayed", posted.count(Verdict.Kind.REPLAYED));
        line(
                "refused",
                posted.refusals().values().stream().mapToLong(Long::longValue).sum());
        posted.refusals().forEach((code, count) -> line("  " + code, count));
        line("undelivered", posted.count(Verdict.Kind.UNDELIVERED));
        out.printf(Locale.ROOT, "%-26s%.0f lines/s%n", "rate", result.rate());
    }

    /** The result of a run for programs. */
    static JsonObject json(DemoRun.Result result) {
        VerdictCounts posted = result.posted();
        return new JsonObject()
                .put("accounts", result.accounts())
                .put("accounts_refused", result.opened().refusals())
                .put("lines", posted.all())
                .put("accepted", posted.count(Verdict.Kind.ACCEPTED))
                .put("replayed", posted.count(Verdict.Kind.REPLAYED))
                .put("refused", posted.refusals())
                .put("undelivered", posted.count(Verdict.Kind.UNDELIVERED))
                .put("lines_per_s", Math.round(result.rate()));
    }

    /** Prints the answer of {@code /v1/audit/trial-balance}. */
    void print(JsonObject trialBalance) {
        boolean balanced = trialBalance.getBoolean("balanced");
        out.printf("%-26s%s%n", "trial balance", balanced ? "balanced" : "NOT BALANCED");
        for (JsonObject partition : ApiForms.objects(trialBalance, "partitions")) {
            for (JsonObject sums : ApiForms.objects(partition, "currencies")) {
                out.printf(
                        "  %-24s%s: sum %s, %d accounts, customers %s%n",
                        "at " + partition.getString("position"),
                        sums.getString("currency"),
                        sums.getString("sum"),
                        sums.getLong("accounts"),
                        sums.getString("posted_customers"));
            }
        }
    }

    private void line(String name, long count) {
        out.printf(Locale.ROOT, "%-26s%d%n", name, count);
    }
}
