package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.PartitionedWallet.order;
import static io.windlass.features.wallet.history.ValueDatesTest.leg;
import static io.windlass.features.wallet.history.ValueDatesTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.rule.CommandId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an auditor has been sent stays as it was. */
class ClosedMonthTest {
    private static final String REVERSE = "POST /v1/transfers/{transfer_id}/reverse";
    private static final String TRIAL = "GET /v1/audit/trial-balance";
    private static final String QUERY = "POST /v1/balances/query";
    private static final String SUM = "GET /v1/balances/sum";
    private static final String OLD = "2020-02-29";

    private PartitionedWallet wallet;

    private void open(int partitions) {
        wallet = new PartitionedWallet(partitions);
        wallet.open("bank", "external");
        List.of(1, 2, 3, 4).forEach(home -> wallet.open(in(home), "customer", "overdraft_limit", "99"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aSentStatementIsReproducedAtItsTimeAfterLateBookingsAndASplit(int partitions) {
        open(partitions);
        List.of("a", "b", "c").forEach(id -> wallet.transfer(id, "bank", in(4), "7", "value_date", OLD));
        String time =
                ValueDatesTest.values("time", wallet.read(in(4), "/balance")).get(0);
        Supplier<List<String>> statements = () -> Stream.of("bank", in(4))
                .flatMap(id -> Stream.of(
                        wallet.read(id, "/statement", "last_value_date", OLD, "at_time", time),
                        rows(
                                        wallet,
                                        id,
                                        wallet.read(id, "/statement", "order", "desc", "limit", 1L, "at_time", time),
                                        1)
                                .toString()))
                .toList();
        List<String> sent = statements.get();
        has(sent.get(0), "'closing':{'balance':'-21.00'");

        wallet.transfer("late", "bank", in(4), "7", "value_date", OLD);
        assertEquals(sent, statements.get());
        wallet.split();
        wallet.transfer("later", "bank", in(4), "7", "value_date", OLD);
        assertEquals(sent, statements.get());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aReversalCannotCountBeforeItsOriginal(int partitions) {
        open(partitions);
        finish("POST /v1/transfers", order("today", in(1), in(2), "7"));
        finish(
                "POST /v1/transfers/group",
                Map.of("transaction_id", "old", "legs", List.of(leg(in(1), in(2)), leg(in(2), in(3)))),
                "value_date",
                OLD);
        Map<String, Object> refund = Map.of("from_account", in(1), "transaction_id", "r");

        has(wallet.call(REVERSE, refund, "transfer_id", "today", "value_date", OLD), "invalid-field value_date");
        has(
                wallet.call(REVERSE, refund, "transfer_id", "today", "metadata", Map.of("date", OLD)),
                "invalid-field value_date");
        has(wallet.call(REVERSE, refund, "transfer_id", "old", "value_date", "2020-02-28"), "invalid-field value_date");
        finish(REVERSE, refund, "transfer_id", "old", "value_date", OLD);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aReversalWithoutADateCountsNoEarlierThanAnOriginalThatIsDatedAhead(int partitions) {
        open(partitions);
        wallet.transfer("now", "bank", in(1), "7");
        Instant now = Instant.parse(
                ValueDatesTest.values("time", wallet.read(in(1), "/balance")).get(0));
        wallet.arriveAt(now);
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        String ahead = today.plusDays(2).toString();
        finish("POST /v1/transfers", order("striped", "bank", in(2), "7"), "value_date", ahead);
        finish("POST /v1/transfers", order("across", in(1), in(2), "7"), "value_date", ahead);
        finish(
                "POST /v1/transfers/group",
                Map.of("transaction_id", "group", "legs", List.of(leg(in(1), in(2)), leg(in(2), in(3)))),
                "value_date",
                ahead);
        List<Map<String, Object>> refunds = List.of(
                Map.of("transfer_id", "striped", "from_account", "bank", "transaction_id", "r1"),
                Map.of("transfer_id", "across", "from_account", in(1), "transaction_id", "r2", "amount", "3"),
                Map.of("transfer_id", "group", "from_account", in(1), "transaction_id", "r3"));
        Supplier<String> before = () -> wallet.read(
                        in(2), "/balance", "value_date", today.plusDays(1).toString())
                + wallet.read(in(3), "/balance", "value_date", today.plusDays(1).toString());

        refunds.forEach(refund -> finish(REVERSE, refund));

        assertEquals(List.of("0.00", "0.00"), ValueDatesTest.values("posted", before.get()));
        has(wallet.read(in(2), "/balance", "value_date", ahead), "'posted':'4.00'");
        List<String> answers =
                refunds.stream().map(refund -> wallet.call(REVERSE, refund)).toList();
        wallet.pass(Duration.ofDays(3));
        wallet.arriveAt(now.plus(Duration.ofDays(3)));
        assertEquals(
                answers,
                refunds.stream().map(refund -> wallet.call(REVERSE, refund)).toList());
        has(wallet.call(REVERSE, refunds.get(1), "amount", "2"), "idempotency-mismatch");
        finish(REVERSE, refunds.get(1), "transaction_id", "r4");
        has(wallet.read(in(2), "/balance", "value_date", ahead), "'posted':'4.00'");
    }

    @Test
    void aReversalThatWasBookedBeforeItsOriginalKeepsItsAnswer() {
        open(1);
        wallet.transfer("t", in(1), in(2), "7");
        int dollar = wallet.at(1).decided().findCurrency("USD").orElseThrow().number();
        Note early = Note.NONE
                .dated(Optional.of(LocalDate.parse(OLD)))
                .reversing(Optional.of(new Note.Original(CommandId.of("t"), 700, false)));
        Answer first = wallet.submit(
                1,
                new NotedTransfer(Transfer.of(CommandId.of("r"), 0, in(2), in(1), 100, dollar)
                        .with(early)));

        assertEquals(
                JsonText.of(first),
                wallet.call(
                        REVERSE,
                        Map.of(
                                "transfer_id",
                                "t",
                                "from_account",
                                in(1),
                                "transaction_id",
                                "r",
                                "amount",
                                "1",
                                "value_date",
                                OLD)));
    }

    @Test
    void laterBookingsAndASplitChangeNeitherAClosedMonthNorThePagesOfItsStatement() {
        open(2);
        List.of("a", "b", "c").forEach(id -> wallet.transfer(id, "bank", in(4), "7", "value_date", OLD));
        String books = wallet.call(TRIAL, Map.of("value_date", OLD));
        String time =
                ValueDatesTest.values("time", wallet.read(in(4), "/balance")).get(0);
        Map<String, String> pages = new HashMap<>();
        List.of("bank", in(4))
                .forEach(id -> pages.put(id, wallet.read(id, "/statement", "last_value_date", OLD, "limit", 1L)));

        wallet.transfer("late", "bank", in(4), "7", "value_date", OLD);
        wallet.split();
        wallet.transfer("later", "bank", in(4), "7", "value_date", OLD);

        assertEquals(
                books,
                wallet.call(
                        TRIAL,
                        Map.of(
                                "value_date",
                                OLD,
                                "cut",
                                ValueDatesTest.values("cut", books).get(0))));
        has(wallet.read(in(4), "/balance", "value_date", OLD, "at_time", time), "'posted':'21.00'");
        has(wallet.read(in(4), "/balance", "value_date", OLD), "'posted':'35.00'");
        String cut = ValueDatesTest.values("cut", books).get(0);
        has(wallet.call(SUM, Map.of("prefix", "bank", "value_date", OLD, "cut", cut)), "'posted':'-21.00'");
        has(
                wallet.call(
                        QUERY,
                        Map.of(
                                "accounts",
                                List.of("bank", "nobody", "bank"),
                                "value_date",
                                OLD,
                                "cut",
                                List.of(cut.split(",")))),
                "'posted':'-21.00'",
                "'missing':['nobody']");
        pages.forEach((id, page) -> assertEquals(
                List.of("a", "b", "c"),
                ValueDatesTest.values(
                        "transaction_id", rows(wallet, id, page, 1).toString())));
    }

    private void finish(String endpoint, Map<String, Object> fields, Object... more) {
        wallet.call(endpoint, fields, more);
        wallet.carryAll();
        has(wallet.call(endpoint, fields, more), "SUCCEEDED");
    }
}
