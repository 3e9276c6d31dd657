package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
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

    /**
     * A step.
     *
     * @param branch which side of the transfer takes it
     * @param partition its partition
     * @param phase the protocol phase
     * @param state the result of the step
     * @param moment its position and time; empty while it is pending
     * @param error the code of its refusal
     */
    public record Row(
            String branch,
            int partition,
            String phase,
            String state,
            Optional<Moment> moment,
            Optional<WalletRejection> error)
            implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.text("branch", branch);
            out.text("partition", Integer.toString(partition));
            out.text("phase", phase);
            out.text("state", state);
            if (moment.isPresent()) {
                WalletDocuments.moment(out, moment.get());
            } else {
                out.absent("position");
                out.absent("time");
            }
            out.number("attempts", moment.isPresent() ? 1 : 0);
            if (error.isPresent()) {
                out.text("last_error", error.get().code());
            } else {
                out.absent("last_error");
            }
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
        return out -> {
            out.text("transaction_id", transfer.id().words());
            out.text("protocol", protocol);
            out.list("rows", rows);
        };
    }
}
