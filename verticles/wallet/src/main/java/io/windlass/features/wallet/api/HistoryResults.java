package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.EventCut;
import io.windlass.features.wallet.history.Statement;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;

/** The schemas of pages whose rows a partition renders, so that any node can pass them on. */
final class HistoryResults {
    private static final Member NEXT =
            Member.of("next_cursor", Shapes.text("^[A-Za-z0-9_-]+$", "AQ")).orNull();

    static final Result ACCOUNTS = Result.of(Member.of("accounts", Shapes.list(WalletResults.ACCOUNT)), NEXT);

    private static final Result ROW = Result.of(
            WalletResults.POSITION,
            WalletResults.TIME,
            Member.of("type", Shapes.text("^[A-Za-z]+$", "Transferred")),
            Member.of("transaction_id", Shapes.text("t-1")).orNull(),
            Member.of("counterparty", Shapes.text("bank")).orNull(),
            WalletResults.amount("amount", "25.00"),
            Member.of("direction", Shapes.words(List.of("credit", "debit"))),
            WalletResults.amount("balance_after", "25.00"),
            Member.of(WalletFields.DESCRIPTION),
            Member.of("leg", Shapes.whole(0, 0)),
            Member.of(WalletFields.VALUE_DATE).orNull(),
            Member.of(
                    "kind",
                    Shapes.words(List.of("transfer", "capture", "reversal", "opening", "reservation", "change"))),
            Member.of(WalletFields.REFERENCE).orNull());

    private static final Result BALANCE = RecordEndpoint.result(Statement.Boundary.class);

    static final Result EXPLANATION = WalletResults.extended(
            WalletResults.BALANCE,
            Member.of("event", new Result.One(ROW)),
            Member.of("previous_position", Shapes.position()).orNull());

    static final Result STATEMENT = Result.of(
            Member.of("opening", new Result.One(BALANCE)),
            Member.of("rows", Shapes.list(ROW)),
            Member.of("closing", new Result.One(BALANCE)),
            NEXT);

    static final Result HOLDS = Result.of(Member.of("holds", Shapes.list(WalletResults.HOLD)), NEXT);

    private static final Member CUT = Member.of("cut", new Result.Value(new EventCut.Inside(), "1:5,2:44"));
    private static final Member NEXT_CUTS = Member.of(
                    "next_cursor", new Result.Value(new EventCut.Between(), "1:5-1:9"))
            .orNull();

    static final Result EVENTS = new Result(
            List.of(
                    Member.of(
                            "events",
                            Shapes.list(Result.of(
                                    CUT,
                                    WalletResults.POSITION,
                                    WalletResults.TIME,
                                    Member.of("type", Shapes.text("^[A-Za-z.]+$|^[a-z._]+$", "transfer.succeeded")),
                                    Member.of("data", Shapes.members("{}"))))),
                    CUT,
                    NEXT_CUTS,
                    Member.of("waiting", Shapes.flag(true))
                            .described("The user of the token has no account yet.")
                            .sometimes()),
            "application/x-ndjson");

    static final Result TRANSFERS = Result.of(
            Member.of("transfers", Shapes.list(WalletResults.MOVEMENT)),
            Member.of("holds", Shapes.list(WalletResults.HOLD_OF_ORDER))
                    .described("The holds of the reference, as they are now.")
                    .sometimes(),
            CUT,
            NEXT_CUTS);

    static final Result JOURNAL = new Result(
            List.of(
                    Member.of(
                            "entries",
                            Shapes.list(
                                    Result.of(WalletResults.POSITION, Member.of("text", Shapes.text("2026-11-22"))))),
                    CUT,
                    NEXT_CUTS),
            "text/plain");

    private HistoryResults() {}
}
