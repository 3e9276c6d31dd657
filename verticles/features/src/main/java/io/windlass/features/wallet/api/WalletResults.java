package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.EventCut;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.ledger.AccountState;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Result.Member;
import io.windlass.kernel.field.Shapes;
import java.util.List;
import java.util.stream.Stream;

/** The bodies of the wallet's answers, each declared once; {@code WalletDocuments} writes them. */
final class WalletResults {
    private static final Member CODE = Member.of("currency", new Result.Value(WalletFields.CODE.type(), "USD"));
    private static final Member POSITION = Member.of("position", Shapes.position());
    private static final Member TIME = Member.of("time", Shapes.time());
    private static final Member POSTED = amount("posted", "25.00");
    private static final Member HELD = amount("held", "0.00");
    private static final Member INCOMING = amount("incoming", "0.00");
    private static final Member AVAILABLE = amount("available", "25.00");
    private static final Member VERSION = Member.of("version", Shapes.whole(1, 2));

    static final Result ACCOUNT = Result.of(
            Member.of(WalletFields.ACCOUNT_ID),
            CODE,
            Member.of(WalletFields.KIND),
            Member.of(
                    "state",
                    Shapes.words(
                            Stream.of(AccountState.values()).map(Enum::name).toList())),
            amount("overdraft_limit", "0.00"),
            POSTED,
            HELD,
            INCOMING,
            AVAILABLE,
            VERSION,
            Member.of("opened_at", Shapes.time()),
            Member.of("last_position", Shapes.position()),
            Member.of(WalletFields.METADATA),
            Member.of("stripes", Shapes.whole(2, 4)).sometimes());

    static final Result BALANCE = Result.of(
            Member.of(WalletFields.ACCOUNT_ID), CODE, POSTED, HELD, INCOMING, AVAILABLE, VERSION, POSITION, TIME);

    static final Result TRANSFER = Result.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "PENDING"))),
            Member.of(WalletFields.TRANSACTION_ID),
            POSITION,
            TIME,
            amount("from_balance", "-25.00").usually(),
            amount("to_balance", "25.00").usually());

    static final Result GROUP = Result.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "PENDING"))),
            Member.of(WalletFields.GROUP_ID),
            POSITION,
            TIME);

    private static final Member LEG = Member.of("leg", Shapes.whole(0, 0));

    /** The members of {@code WalletDocuments#note}. */
    private static final List<Member> NOTE = List.of(
            Member.of("reverses", Shapes.text("t-1")).orNull(),
            Member.of(WalletFields.DESCRIPTION),
            Member.of(WalletFields.METADATA),
            Member.of(WalletFields.VALUE_DATE).orNull(),
            Member.of(WalletFields.CAPTURED).orNull());

    private static final Member REFUSAL =
            Member.of("code", Shapes.words(refusals(true))).sometimes();

    /** A row of the list of transfers. */
    static final Result MOVEMENT = joined(
            List.of(
                    Member.of(WalletFields.TRANSACTION_ID),
                    Member.of("status", Shapes.words(List.of("SUCCEEDED", "REJECTED"))),
                    Member.of(WalletFields.FROM),
                    Member.of(WalletFields.TO),
                    amount("amount", "25.00"),
                    CODE,
                    LEG),
            NOTE,
            List.of(REFUSAL, POSITION, TIME));

    static final Result TRANSFER_FOUND = joined(
            List.of(
                    Member.of(WalletFields.TRANSACTION_ID),
                    Member.of("status", Shapes.words(List.of("SUCCEEDED", "REJECTED", "PENDING"))),
                    Member.of(WalletFields.FROM),
                    Member.of(WalletFields.TO),
                    amount("amount", "25.00"),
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
                                            amount("amount", "25.00"),
                                            CODE,
                                            amount("reversed", "0.00"))))
                            .sometimes()));

    static final Result PHASES = Result.of(
            Member.of(WalletFields.TRANSACTION_ID),
            Member.of("protocol", Shapes.words(List.of("local", "saga", "tcc"))),
            Member.of(
                    "rows",
                    Shapes.list(Result.of(
                            Member.of("branch", name("source")),
                            Member.of("partition", Shapes.text("^[0-9]+$", "1")),
                            Member.of("phase", name("transfer")),
                            Member.of("state", name("SETTLED")),
                            POSITION.orNull(),
                            TIME.orNull(),
                            Member.of("attempts", Shapes.whole(0, 1)),
                            Member.of("last_error", name("source-frozen")).orNull()))));

    static final Result IN_TRANSIT = Result.of(
            Member.of("total", Shapes.whole(0, 1)),
            Member.of(
                    "rows",
                    Shapes.list(Result.of(
                            Member.of(WalletFields.TRANSACTION_ID),
                            Member.of(WalletFields.FROM),
                            Member.of(WalletFields.TO),
                            amount("amount", "25.00"),
                            CODE,
                            Member.of("to_partition", Shapes.text("^[0-9]+$", "2")),
                            POSITION,
                            TIME,
                            Member.of("coordinator_account", Shapes.text("alice"))))));

    static final Result HOLD = Result.of(
            Member.of(WalletFields.HOLD_ID),
            Member.of("status", words(Hold.Status.values())),
            Member.of(WalletFields.HOLDER),
            Member.of(WalletFields.RECEIVER).usually(),
            amount("amount", "25.00"),
            CODE,
            amount("captured", "0.00"),
            amount("remaining", "25.00"),
            Member.of("expires_at", Shapes.time()).orNull(),
            POSITION,
            TIME);

    /** A hold that is looked up, which may have been refused. */
    static final Result HOLD_FOUND = new Result(Stream.concat(
                    HOLD.members().stream(),
                    Stream.of(Member.of("code", Shapes.words(refusals(false))).sometimes()))
            .toList());

    static final Result CAPTURE = Result.of(
            Member.of("status", Shapes.words(List.of("SUCCEEDED", "PENDING"))),
            Member.of(WalletFields.TRANSACTION_ID),
            POSITION,
            TIME,
            amount("from_balance", "-25.00").usually(),
            amount("to_balance", "25.00").usually(),
            Member.of(WalletFields.HOLD_ID),
            amount("amount", "5.00"),
            amount("remaining", "20.00"));

    static final Result CURRENCY = Result.of(
            Member.of("code", new Result.Value(WalletFields.CODE.type(), "USD")),
            Member.of("numeric", Shapes.text("^[0-9]{3}$", "840")).orNull(),
            Member.of("scale", new Result.Value(WalletFields.SCALE.type(), "2")),
            Member.of("name", new Result.Value(WalletFields.NAME.type(), "US Dollar")),
            Member.of("status", Shapes.words(List.of("active"))));

    static final Result CURRENCIES = Result.of(
            Member.of("edition", Shapes.whole(0, 1)),
            Member.of("number", Shapes.whole(0, 1)),
            Member.of("currencies", Shapes.list(CURRENCY)));

    private static final Result SUM = Result.of(
            CODE,
            amount("sum", "0.00"),
            Member.of("accounts", Shapes.whole(1, 2)),
            amount("posted_customers", "25.00"));

    static final Result TRIAL_BALANCE = Result.of(
            Member.of("balanced", Shapes.flag(true)),
            Member.of(
                    "partitions",
                    Shapes.list(Result.of(
                            Member.of("partition", Shapes.text("^[0-9]+$", "1")),
                            POSITION,
                            Member.of("currencies", Shapes.list(SUM))))),
            Member.of("cut", new Result.Value(EventCut.TEXT, "1:5,2:44")),
            Member.of(
                    "totals",
                    Shapes.list(Result.of(
                            CODE,
                            amount("sum", "0.00"),
                            amount("posted_customers", "25.00"),
                            amount("in_transit", "0.00")))));

    /** The successes of a PUT: created the first time, done when repeated. */
    static final List<Answer.Success> DONE_OR_CREATED = List.of(Answer.Success.DONE, Answer.Success.CREATED);

    private WalletResults() {}

    static Member amount(String name, String example) {
        return Member.of(name, Shapes.text("^-?[0-9]+(\\.[0-9]{1,9})?$", example));
    }

    private static Result.Shape words(Enum<?>... constants) {
        return Shapes.words(Stream.of(constants).map(Enum::name).toList());
    }

    private static Result.Shape name(String example) {
        return Shapes.text("^[A-Za-z-]+$", example);
    }

    private static Result joined(List<Member> head, List<Member> middle, List<Member> tail) {
        return new Result(Stream.of(head, middle, tail).flatMap(List::stream).toList());
    }

    /** The logged refusals; a group also logs why one of its holds is missing. */
    private static List<String> refusals(boolean ofGroups) {
        return Stream.of(WalletRejection.values())
                .filter(why -> why.isFinal() || (ofGroups && why.name().startsWith("HOLD_")))
                .map(WalletRejection::code)
                .toList();
    }
}
