package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.VolumeScan.Sum;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds up the {@code transfer.succeeded} events of a tenant by hour and currency. It reads them from the log, so that a
 * transfer pays nothing for it; a client that names the cut of its last answer gets only what is new.
 */
public record TransferVolume(int tenant, long fromNanos, EventCut after) implements Plan<Wallets> {
    private static final Field<Long> FROM = Field.query("from", HistoryFields.FROM.type(), "2026-11-01T00:00:00Z");
    private static final Field<String> AFTER = Field.optionalQuery("after", EventCut.TEXT, "1:1");

    public static final Endpoint<Wallets> ENDPOINT = new Endpoint<>(
            161,
            Endpoint.Method.GET,
            "/v1/audit/transfer-volume",
            Endpoint.Scope.READ,
            "Adds up the transfers since a time, by hour and currency",
            List.of(FROM, AFTER),
            Optional.empty(),
            new Verb.Ask<>(RecordEndpoint.result(Volume.class), TransferVolume::read));

    private static final int ROUNDS_MAX = 25;

    /** No further round begins with this many sums. */
    private static final int HOURS_MAX = 1_000;

    record Volume(
            @Property("The hours with transfers, oldest first.")
            List<Hour> hours,

            @Property(value = "The last events that were read. Send it as after to go on.", example = "1:5,2:44")
            String cut,

            @Property("Whether the sums reach the newest events.")
            boolean complete)
            implements RecordDocument {}

    record Hour(
            @Property(
                    name = "start",
                    value = "A whole number of hours after from.",
                    example = "2027-01-01T09:00:00.000000000Z")
            long startAtNanos,

            @Described.CurrencyCode String currency,
            @Property(example = "2") long count,
            @Described.Amount String amount)
            implements RecordDocument {}

    private static Read<Plan<Wallets>> read(Request request) {
        EventCut after = request.find(AFTER).map(EventCut::of).orElse(EventCut.BEGINNING);
        return Read.good(
                request.writes(ArchivalCommand.FORMAT)
                        ? new TransferVolume(request.tenant(), request.get(FROM), after)
                        : partitions -> Plan.refuse(FormatFeature.TOO_NEW));
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        Comparator<Sum> order = Comparator.comparingLong(Sum::hour)
                .thenComparing(sum -> sum.money().code());
        return round(partitions, 1, new TreeMap<>(order));
    }

    private Step<Wallets, Answer> round(int partitions, int round, Map<Sum, Sum> sums) {
        return Plan.readAll(partitions, new VolumeScan(tenant, fromNanos, after))
                .then(parts -> {
                    EventCut cut = EventCut.BEGINNING;
                    for (VolumeScan.Part part : parts) {
                        part.sums().forEach(sum -> sums.merge(sum, sum, Sum::plus));
                        cut = cut.with(part.partition(), part.last());
                    }
                    boolean isComplete = parts.stream().allMatch(VolumeScan.Part::isComplete);
                    return isComplete || round == ROUNDS_MAX || sums.size() >= HOURS_MAX
                            ? Plan.done(Answer.done(new Volume(
                                    sums.values().stream().map(this::shown).toList(), cut.text(), isComplete)))
                            : new TransferVolume(tenant, fromNanos, cut).round(partitions, round + 1, sums);
                });
    }

    private Hour shown(Sum sum) {
        return new Hour(
                fromNanos + sum.hour() * VolumeScan.HOUR_NANOS,
                sum.money().code(),
                sum.count(),
                sum.money().format(sum.amount()));
    }
}
