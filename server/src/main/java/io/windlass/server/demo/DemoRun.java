package io.windlass.server.demo;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.payments.PaymentFile;
import io.windlass.server.imports.payments.PaymentFormat;
import io.windlass.server.imports.payments.PaymentLine;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.FirstLines;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Opens the accounts of a file, then posts its lines, many at the same time.
 *
 * <pre>
 *   this thread: reads lines --window--> event loop: ordering --> delivery --> node
 * </pre>
 */
final class DemoRun {
    private static final int WINDOW = 1_024;

    /** The verdict on a transfer that waited for an earlier one that got no answer. */
    private static final Verdict NOT_SENT = new Verdict(Verdict.Kind.UNDELIVERED, "not-sent");

    private final Vertx vertx;
    private final Context loop;
    private final RequestSender delivery;
    private final PrintStream err;
    private final boolean terminal;
    private final Semaphore window = new Semaphore(WINDOW);
    private volatile boolean stopped;
    private final FirstLines errors;

    /**
     * Prepares a run against a node.
     *
     * @param err receives progress and reports of bad lines
     * @param terminal whether {@code err} is a terminal
     */
    DemoRun(Vertx vertx, NodeApi node, PrintStream err, boolean terminal) {
        this.vertx = vertx;
        this.loop = vertx.getOrCreateContext();
        this.delivery = new RequestSender(vertx, node);
        this.err = err;
        this.errors = new FirstLines(err, "further errors are only counted");
        this.terminal = terminal;
    }

    /** The result of a run. */
    record Result(long accounts, VerdictCounts opened, VerdictCounts posted, double rate) {
        /** Whether everything got an answer. */
        boolean isDelivered() {
            return opened.count(Verdict.Kind.UNDELIVERED) == 0 && posted.count(Verdict.Kind.UNDELIVERED) == 0;
        }
    }

    /** Opens and posts everything; waits for the end. */
    Result run(Path file, PaymentFormat format, Set<String> externals) throws IOException, InterruptedException {
        FileAccounts accounts = FileAccounts.of(file, format, externals);
        VerdictCounts opened = new VerdictCounts();
        int count = accounts.currencies().size();
        DemoProgress opening = new DemoProgress(vertx, "accounts", count, opened, err, terminal);
        try (opening) {
            for (String account : accounts.currencies().keySet()) {
                open(accounts, account, opened);
            }
            drain();
        }
        VerdictCounts posted = new VerdictCounts();
        DemoProgress posting = new DemoProgress(vertx, "lines", accounts.lines(), posted, err, terminal);
        try (posting;
                PaymentFile payments = new PaymentFile(file, format)) {
            Poster poster = new Poster(accounts, posted);
            Optional<PaymentLine> line = payments.next();
            while (line.isPresent() && !stopped) {
                poster.take(line.get());
                line = payments.next();
            }
            drain();
        }
        return new Result(count, opened, posted, posting.rate());
    }

    private void open(FileAccounts accounts, String account, VerdictCounts tally) throws InterruptedException {
        if (stopped) {
            return;
        }
        String path = ApiForms.accountPath(account);
        window.acquire();
        loop.runOnContext(now -> delivery.send(new RequestSender.Parcel(
                HttpMethod.PUT,
                path,
                accounts.opening(account),
                verdict -> ended("account " + account, () -> "", verdict, tally))));
    }

    /** Waits until no request is in flight. */
    private void drain() throws InterruptedException {
        window.acquire(WINDOW);
        window.release(WINDOW);
    }

    private void ended(String what, Supplier<String> details, Verdict verdict, VerdictCounts tally) {
        tally.add(verdict);
        if (verdict.kind() == Verdict.Kind.UNDELIVERED) {
            stopped = true;
        }
        if (!verdict.code().isEmpty()) {
            name(what + ": " + verdict.code() + details.get());
        }
        window.release();
    }

    private void name(String trouble) {
        errors.add((terminal ? "\r\u001B[K" : "") + trouble);
    }

    /** Posts transfers, keeping their order where it matters. */
    private final class Poster {
        private final VerdictCounts tally;
        private final TransferOrdering ordering;

        Poster(FileAccounts accounts, VerdictCounts tally) {
            this.tally = tally;
            this.ordering = new TransferOrdering(accounts, this::send);
        }

        void take(PaymentLine line) throws InterruptedException {
            window.acquire();
            if (line instanceof PaymentLine.Transfer transfer) {
                loop.runOnContext(now -> ordering.add(transfer));
            } else {
                String reason = ((PaymentLine.Unreadable) line).reason();
                tally.add(new Verdict(Verdict.Kind.MALFORMED, "unreadable-line"));
                name("line " + line.number() + ": " + reason);
                window.release();
            }
        }

        private void send(TransferOrdering.Ticket ticket) {
            if (stopped) {
                // Defer to a later turn of the loop; a long lane would otherwise recurse deeply.
                loop.runOnContext(now -> finished(ticket, NOT_SENT));
                return;
            }
            PaymentLine.Transfer transfer = ticket.transfer();
            JsonObject body = new JsonObject()
                    .put("from_account", transfer.from())
                    .put("to_account", transfer.to())
                    .put("amount", transfer.amount())
                    .put("currency", transfer.currency())
                    .put("transaction_id", transfer.id());
            delivery.send(new RequestSender.Parcel(
                    HttpMethod.POST, "/v1/transfers", body, verdict -> finished(ticket, verdict)));
        }

        private void finished(TransferOrdering.Ticket ticket, Verdict verdict) {
            PaymentLine.Transfer payment = ticket.transfer();
            ended("line " + payment.number(), payment::words, verdict, tally);
            ordering.finished(ticket);
        }
    }
}
