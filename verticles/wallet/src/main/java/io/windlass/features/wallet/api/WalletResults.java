package io.windlass.features.wallet.api;

import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.ledger.AccountDocument;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.stream.Stream;

/** The bodies of the wallet's answers, each declared once. */
final class WalletResults {
    private static final Member CODE = Member.of(WalletFields.CURRENCY);
    private static final Member AMOUNT = amount("amount", "25.00");
    static final Member POSITION = Member.of("position", Shapes.position());
    static final Member TIME = Member.of("time", Shapes.time());

    static final Result ACCOUNT = RecordEndpoint.result(AccountDocument.Shown.class);
    static final Result BALANCE = RecordEndpoint.result(Described.Balance.class);

    static final Result TRANSFER = Result.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "PENDING"))),
            Member.of(WalletFields.TRANSACTION_ID),
            POSITION,
            TIME,
            amount("from_balance", "-25.00").usually(),
            amount("to_balance", "25.00").usually());

    private static final Member LEG = Member.of("leg", Shapes.whole(0, 0));

    /** The money that a group or a reversal has moved; missing while it is pending. */
    private static final Member MOVED = Member.of(
                    "legs",
                    Shapes.list(Result.of(LEG, Member.of(WalletFields.FROM), Member.of(WalletFields.TO), AMOUNT, CODE)))
            .usually();

    static final Result REVERSAL = extended(TRANSFER, MOVED);

    static final Result GROUP = Result.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "PENDING"))),
            Member.of(WalletFields.GROUP_ID),
            POSITION,
            TIME,
            MOVED);

    /** The members of {@code WalletDocuments#note}. */
    private static final List<Member> NOTE = List.of(
            Member.of("reverses", Shapes.text("t-1")).orNull(),
            Member.of(WalletFields.DESCRIPTION),
            Member.of(WalletFields.METADATA),
            Member.of(WalletFields.VALUE_DATE).orNull(),
            Member.of(WalletFields.CAPTURED).orNull(),
            Member.of(WalletFields.REFERENCE).sometimes());

    private static final Member REFUSAL =
            Member.of("code", Shapes.words(refusals(true))).sometimes();

    /** A row of the list of transfers. */
    static final Result MOVEMENT = joined(
            List.of(
                    Member.of(WalletFields.TRANSACTION_ID),
                    Member.of("status", Shapes.words(List.of("SUCCEEDED", "REJECTED"))),
                    Member.of(WalletFields.FROM),
                    Member.of(WalletFields.TO),
                    AMOUNT,
                    CODE,
                    LEG),
            NOTE,
            List.of(REFUSAL, POSITION, TIME, amount("reversed", "0.00").sometimes()));

    static final Result TRANSFER_FOUND = joined(
            List.of(
                    Member.of(WalletFields.TRANSACTION_ID),
                    Member.of("status", Shapes.words(List.of("SUCCEEDED", "REJECTED", "PENDING"))),
                    Member.of(WalletFields.FROM),
                    Member.of(WalletFields.TO),
                    AMOUNT,
                    CODE,
                    POSITION,
                    TIME,
                    amount("reversed", "0.00"),
                    Member.of(
                            "reversals",
                            Shapes.list(Result.of(Member.of(WalletFields.TRANSACTION_ID), amount("amount", "5.00"))))),
            NOTE,
            List.of(
                    REFUSAL,
                    LEG.sometimes(),
                    Member.of(
                            "legs",
                            Shapes.list(Result.of(
                                    LEG,
                                    Member.of(WalletFields.FROM),
                                    Member.of(WalletFields.TO),
                                    AMOUNT,
                                    CODE,
                                    amount("reversed", "0.00"),
                                    Member.of(WalletFields.DESCRIPTION).sometimes(),
                                    Member.of(WalletFields.METADATA).sometimes())))));

    static final Result HOLD = RecordEndpoint.result(HoldDocument.Shown.class);

    /** A hold that is looked up, which may have been refused. */
    static final Result HOLD_FOUND =
            extended(HOLD, Member.of("code", Shapes.words(refusals(false))).sometimes());

    /** Differs from {@link #HOLD_FOUND} in a description: equal schemas share a name, and that one's is released. */
    static final Result HOLD_OF_ORDER = extended(
            HOLD,
            Member.of("code", Shapes.words(refusals(false)))
                    .described("The cause, if the order's hold was refused.")
                    .sometimes());

    static final Result CAPTURE =
            extended(TRANSFER, Member.of(WalletFields.HOLD_ID), amount("amount", "5.00"), amount("remaining", "20.00"));

    /** The successes of a PUT: created the first time, done when repeated. */
    static final List<Answer.Success> DONE_OR_CREATED = List.of(Answer.Success.DONE, Answer.Success.CREATED);

    private WalletResults() {}

    static Member amount(String name, String example) {
        return Member.of(name, Shapes.text(Described.AMOUNT, example));
    }

    static Result extended(Result result, Member... more) {
        return joined(result.members(), List.of(more), List.of());
    }

    private static Result joined(List<Member> head, List<Member> middle, List<Member> tail) {
        return new Result(Stream.of(head, middle, tail).flatMap(List::stream).toList());
    }

    /** The logged refusals; a group also logs why one of its holds is missing. */
    private static List<String> refusals(boolean ofGroups) {
        return Stream.of(WalletRejection.values())
                .filter(why -> why.isFinal()
                        || (ofGroups && (why.isSometimesFinal() || why == WalletRejection.IDEMPOTENCY_MISMATCH)))
                .map(WalletRejection::code)
                .toList();
    }
}
