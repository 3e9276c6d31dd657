package io.windlass.server.replay;

import io.windlass.base.check.Invariant;
import io.windlass.edge.http.endpoint.ListTable;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import io.windlass.kernel.partition.events.LogReplay;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the accounts of partitions that were replayed as {@code GET /v1/accounts} lists them, then
 * the money in transit.
 */
final class PastBalances {
    private static final String PATH = "/v1/accounts";
    private static final String BALANCES = "/v1/balances/query";

    private PastBalances() {}

    static void write(List<Feature<?>> features, List<LogReplay> partitions, int tenant, PrintStream out) {
        for (Feature<?> feature : features) {
            write(feature, partitions, tenant, out);
        }
    }

    private static <S> void write(Feature<S> feature, List<LogReplay> partitions, int tenant, PrintStream out) {
        for (Endpoint<S> endpoint : feature.endpoints()) {
            if (endpoint.path().equals(PATH) && endpoint.verb() instanceof Verb.Ask<S> ask) {
                ListTable table = ListTable.of(endpoint);
                out.print(table.head());
                RequestReader reader = new RequestReader(endpoint, new Nothing());
                Optional<String> cursor = Optional.of("1");
                while (cursor.isPresent()) {
                    String query = "limit=1000&cursor=" + cursor.get();
                    Read<Request> request = reader.read(
                            Principal.unrestricted(Principal.Kind.NODE, tenant),
                            List.of(),
                            query,
                            new byte[0],
                            Optional.empty());
                    Document page = page(feature, partitions, good(request.then(ask.reader()::read)));
                    out.print(table.rows(page));
                    cursor = ListTable.next(page);
                }
                out.print(table.rows(inTransit(feature, partitions, tenant)));
            }
        }
    }

    /**
     * The money between partitions as a page of accounts, so that each currency sums up to zero.
     */
    private static <S> Document inTransit(Feature<S> feature, List<LogReplay> partitions, int tenant) {
        Endpoint<S> query = feature.endpoints().stream()
                .filter(one -> one.path().equals(BALANCES))
                .findAny()
                .orElseThrow();
        Read<Request> request = new RequestReader(query, new Nothing())
                .read(
                        Principal.unrestricted(Principal.Kind.NODE, tenant),
                        List.of(),
                        // The list has posted balances, which this query then leaves uncorrected.
                        "consistency=eventual",
                        Map.of("accounts", List.of()));
        Document balances = page(feature, partitions, good(request.then(((Verb.Ask<S>) query.verb()).reader()::read)));
        return out -> balances.write(new PartialWriter() {
            @Override
            public void list(String name, List<? extends Document> rows) {
                if (name.equals("in_transit")) {
                    out.list("accounts", rows);
                }
            }
        });
    }

    private static <S> Document page(Feature<S> feature, List<LogReplay> partitions, Verb.Asking<S> asking) {
        var step = ((Plan<S>) asking).begin(partitions.size());
        while (step instanceof Plan.Pending<S, Answer> pending) {
            for (Verb.Inquiry<S> inquiry : ((Plan.Ask<S>) pending.action()).inquiries()) {
                LogReplay partition = partitions.get(
                        inquiry.route().partition(partitions.size()).orElseThrow());
                Invariant.hold(
                        partition.ask(feature, inquiry.question()).isPresent(),
                        "the list of accounts takes more than rows");
            }
            step = pending.next().apply(Plan.OK);
        }
        return ((Answer.Accepted) step.answer()).document();
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }

    /** Provides no shared tables; the account list needs none. */
    private static final class Nothing implements Published {
        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            throw new IllegalStateException("there is no shared table");
        }

        @Override
        public long timeNanos() {
            return new SystemClock().epochNanos();
        }
    }
}
