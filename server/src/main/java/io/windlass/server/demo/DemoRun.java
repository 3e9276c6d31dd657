package io.windlass.server.demo;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.ImportedTransfer;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.FirstLines;
import java.io.PrintStream;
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
    Result run(Iterable<ImportedTransfer> transfers, Set<String> externals) throws InterruptedException {
        FileAccounts accounts = FileAccounts.of(transfers, externals);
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
        try (posting) {
            Poster poster = new Poster(accounts, posted);
            for (ImportedTransfer transfer : transfers) {
                if (stopped) {
                    break;
                }
                poster.take(transfer);
            }
            drain();
        }
        return new Result(count, opened, posted, posting.rate());
    }

    private void open(FileAccounts accounts, String account, VerdictCounts tally) throws InterruptedException {
        if (stopped) {
            return;
        }
        window.acquire();
        loop.runOnContext(now -> put(account, accounts.opening(account), tally));
    }

    /** A prefix that spreads refuses affinity. */
    private void put(String account, JsonObject opening, VerdictCounts tally) {
        delivery.send(new RequestSender.Parcel(HttpMethod.PUT, ApiForms.accountPath(account), opening, verdict -> {
            if (verdict.code().equals("invalid-field") && opening.getBoolean("affinity", false)) {
                put(account, opening.put("affinity", false), tally);
            } else {
                ended("account " + account, () -> "", verdict, tally);
            }
        }));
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

        void take(ImportedTransfer transfer) throws InterruptedException {
            window.acquire();
            loop.runOnContext(now -> ordering.add(transfer));
        }

        private void send(TransferOrdering.Ticket ticket) {
            if (stopped) {
                // Defer to a later turn of the loop; a long lane would otherwise recurse deeply.
                loop.runOnContext(now -> finished(ticket, NOT_SENT));
                return;
            }
            ImportedTransfer transfer = ticket.transfer();
            JsonObject body = new JsonObject()
                    .put("from_account", transfer.from())
                    .put("to_account", transfer.to())
                    .put("amount", transfer.amount().toPlainString())
                    .put("currency", transfer.currency())
                    .put("transaction_id", transfer.reference());
            delivery.send(new RequestSender.Parcel(
                    HttpMethod.POST, "/v1/transfers", body, verdict -> finished(ticket, verdict)));
        }

        private void finished(TransferOrdering.Ticket ticket, Verdict verdict) {
            ImportedTransfer payment = ticket.transfer();
            ended(
                    "line " + payment.line(),
                    () -> " (%s %s from %s to %s)"
                            .formatted(payment.amount(), payment.currency(), payment.from(), payment.to()),
                    verdict,
                    tally);
            ordering.finished(ticket);
        }
    }
}
