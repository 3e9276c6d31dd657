package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a transfer so far, in their order.
 *
 * @param protocol {@code local} inside one partition, else {@code saga} or {@code tcc}
 * @param rows one for each step
 */
public record Phases(String protocol, List<Row> rows) {
    public static final String SOURCE = "source";
    public static final String DESTINATION = "destination";
    private static final String LOCAL = "local";
    public static final String REFUSED = "REFUSED";

    static final String WORD = "^[A-Za-z-]+$";

    /** The answer to a question about the phases of a transfer. */
    public record TransferPhases(
            @Property(example = "t-1") String transactionId,

            @Property(type = Protocol.class, example = LOCAL)
            String protocol,

            @Property List<Row> rows)
            implements RecordDocument {}

    static final class Protocol extends NamedType<String> {
        Protocol() {
            super(FieldTypes.choice(List.of(LOCAL, "saga", "tcc"), word -> word));
        }
    }

    /** A step on one side of the transfer. A pending one has no position and no time. */
    public record Row(
            @Property(pattern = WORD, example = SOURCE) String branch,
            @Described.Partition String partition,
            @Property(pattern = WORD, example = "transfer") String phase,
            @Property(pattern = WORD, example = "SETTLED") String state,
            @Described.Position Optional<String> position,
            @Described.Time Optional<String> time,
            @Property(example = "1") long attempts,

            @Property(pattern = WORD, example = "source-frozen")
            Optional<String> lastError) {
        public Row(
                String branch,
                int partition,
                String phase,
                String state,
                Optional<Moment> moment,
                Optional<WalletRejection> error) {
            this(
                    branch,
                    Integer.toString(partition),
                    phase,
                    state,
                    moment.map(Moment::position),
                    moment.map(Moment::timeNanos).map(Timestamps::format),
                    moment.isPresent() ? 1 : 0,
                    error.map(WalletRejection::code));
        }
    }

    /** The phases of a transfer inside one partition. */
    public static Phases local(Moment moment, Optional<WalletRejection> refusal) {
        String state = refusal.isEmpty() ? "SETTLED" : REFUSED;
        return new Phases(LOCAL, List.of(row(SOURCE, "transfer", state, moment, refusal)));
    }

    public static Row pending(int partition, String phase) {
        return new Row(DESTINATION, partition, phase, "PENDING", Optional.empty(), Optional.empty());
    }

    public static Row row(String branch, String phase, String state, Moment moment, Optional<WalletRejection> error) {
        return new Row(branch, moment.partition(), phase, state, Optional.of(moment), error);
    }

    public Document document(Transfer transfer) {
        return new TransferPhases(transfer.id().words(), protocol, rows);
    }
}
