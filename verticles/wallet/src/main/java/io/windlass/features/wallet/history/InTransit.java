package io.windlass.features.wallet.history;

import io.windlass.base.wire.Source;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.OpenHoldGroup;
import io.windlass.features.wallet.holds.TriedHold;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Transfers between partitions that have begun and not ended, the oldest first.
 *
 * @param tenant the owning tenant
 */
public record InTransit(@Tenant int tenant) implements Survey<InTransit.Part> {
    private static final int ROWS_MAX = 1_000;

    /** The open transfers of one partition: their number, and the oldest of them. */
    record Part(long count, List<Row> oldest) {}

    /** An open transfer; its id counts for the account {@code coordinator}. */
    record Row(Transfer transfer, String coordinator, Currency money, int partition, Moment begun) {
        ShownRow shown() {
            return new ShownRow(
                    transfer.id(),
                    transfer.from().text(),
                    transfer.to().text(),
                    money.format(transfer.amount()),
                    money.code(),
                    Integer.toString(partition),
                    new Described.At(begun),
                    coordinator);
        }
    }

    /** An open transfer as clients see it. */
    public record ShownRow(
            @Property(example = "t-1") CommandId transactionId,
            @Property(example = "bank") String fromAccount,
            @Property(example = "alice") String toAccount,
            @Described.Amount String amount,
            @Described.CurrencyCode String currency,
            @Described.Partition String toPartition,
            Described.At begun,
            @Property(example = "alice") String coordinatorAccount) {}

    /** The answer. */
    public record Shown(
            @Property(example = "1") long total, @Property List<ShownRow> rows) implements RecordDocument {}

    @Override
    public Part part(Cut cut, Moment moment) {
        Map<Integer, Currency> currencies = new HashMap<>();
        cut.forEach(Currency.ROWS, row -> currencies.put(row.number(), row));
        List<Row> rows = new ArrayList<>();
        Sagas.forEach(cut, (open, bytes) -> {
            Transfer transfer = Transfer.read(new Source(bytes));
            if (transfer.tenant() == tenant) {
                rows.add(new Row(
                        transfer,
                        transfer.from().text(),
                        currencies.get(transfer.currency()),
                        open.partition(),
                        new Moment(moment.partition(), open.sequence(), open.timeNanos())));
            }
        });
        OpenGroup.ROWS.forEach(cut, open -> rows.addAll(rows(open, currencies, moment.partition())));
        OpenHoldGroup.ROWS.forEach(cut, open -> rows.addAll(rows(open, currencies)));
        TriedHold.ROWS.forEach(
                cut, hold -> row(hold, currencies, moment.partition()).ifPresent(rows::add));
        return new Part(rows.size(), oldest(rows));
    }

    /** The row of a hold that is waiting for the receiver's partition. */
    private Optional<Row> row(TriedHold hold, Map<Integer, Currency> currencies, int partition) {
        Transfer order = hold.cause().hold().order();
        Moment begun = new Moment(partition, hold.begunAt(), hold.timeNanos());
        return order.tenant() == tenant
                ? Optional.of(new Row(
                        order,
                        order.from().text(),
                        currencies.get(order.currency()),
                        hold.cause().partition(),
                        begun))
                : Optional.empty();
    }

    /** The transfers of a group with an account outside the coordinator's partition. */
    private List<Row> rows(OpenGroup open, Map<Integer, Currency> currencies, int coordinator) {
        Moment begun = open.steps().get(0).moment();
        return open.group().legs().stream()
                .filter(leg -> leg.transfer().tenant() == tenant && !leg.isHere())
                .map(leg -> new Row(
                        leg.transfer(),
                        open.group().first().from().text(),
                        currencies.get(leg.transfer().currency()),
                        leg.to() == Leg.HERE ? coordinator : leg.to(),
                        begun))
                .toList();
    }

    /**
     * The first leg of a group with hold legs, and its other transfers and holds for a receiver
     * that have an account outside the coordinator's partition.
     */
    private List<Row> rows(OpenHoldGroup open, Map<Integer, Currency> currencies) {
        HoldGroup group = open.group();
        List<Row> rows = new ArrayList<>();
        for (HoldLeg leg : group.tenant() == tenant ? group.legs() : List.<HoldLeg>of()) {
            boolean isOutside = leg.isAcross() || leg.from().partition() != group.coordinator();
            boolean isKnown = leg.amount() > 0 && !leg.to().account().isEmpty();
            boolean isFirst = leg.index() == group.legs().get(0).index();
            if (isFirst || (isOutside && isKnown)) {
                Transfer shown = isFirst ? open.first() : leg.transfer(group.id(), tenant);
                rows.add(new Row(
                        shown,
                        open.first().from().text(),
                        currencies.get(shown.currency()),
                        leg.to().partition(),
                        open.begun()));
            }
        }
        return rows;
    }

    private static List<Row> oldest(List<Row> rows) {
        return rows.stream()
                .sorted(Comparator.comparingLong(row -> row.begun().timeNanos()))
                .limit(ROWS_MAX)
                .toList();
    }

    @Override
    public Answer join(List<Part> parts) {
        long count = parts.stream().mapToLong(Part::count).sum();
        List<Row> rows =
                oldest(parts.stream().flatMap(part -> part.oldest().stream()).toList());
        return Answer.done(new Shown(count, rows.stream().map(Row::shown).toList()));
    }
}
