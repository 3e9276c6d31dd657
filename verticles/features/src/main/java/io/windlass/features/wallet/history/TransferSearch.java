package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the event that a transaction id leads to. The id of a striped source may be in any
 * partition, so all are asked unless the receiver is known. Used for one request.
 */
public final class TransferSearch implements Verb.Gathering<Wallets> {
    /** The fields of a read by id. */
    public static final List<Field<?>> FIELDS =
            List.of(WalletFields.TRANSFER_ID, WalletFields.FROM_QUERY, WalletFields.TO_QUERY);

    private static final Answer NOT_FOUND = Answer.rejected(WalletRejection.TRANSFER_NOT_FOUND);

    private final ById question;
    private final Optional<String> to;
    private final List<Answer> moved = new ArrayList<>();
    private final List<Answer> others = new ArrayList<>();

    /** Makes an answer of the event, on the loop of its partition. */
    public interface Reader {
        Answer read(TransferEvent event, Wallets state, Moment moment);
    }

    private TransferSearch(ById question, Optional<String> to) {
        this.question = question;
        this.to = to;
    }

    /** The search of a request with {@link #FIELDS}. */
    public static Verb.Asking<Wallets> of(Request request, Reader reader) {
        return of(
                request,
                request.get(WalletFields.FROM_QUERY),
                CommandId.of(request.get(WalletFields.TRANSFER_ID)),
                request.find(WalletFields.TO_QUERY),
                reader);
    }

    static Verb.Asking<Wallets> of(
            Request request, String from, CommandId id, Optional<String> to, Reader reader) {
        int tenant = request.tenant();
        ById question = new ById(Wallets.name(tenant, from), id.value(), reader, NOT_FOUND);
        if (!Catalog.isStriped(request, from)) {
            return Stripes.unlessStriped(tenant, from, question);
        }
        return to.isEmpty() || Catalog.isStriped(request, to.get())
                ? new TransferSearch(question, to)
                : new Verb.Inquiry<>(Route.of(tenant, to.get()), question);
    }

    @Override
    public Question<Wallets> question(int index) {
        return new ById(question.source, question.id, this::keep, PartitionParts.KEPT);
    }

    private Answer keep(TransferEvent event, Wallets state, Moment moment) {
        if (to.isEmpty() || to.get().equals(event.transfer(state).to().text())) {
            (event.hasMoved() ? moved : others).add(question.reader.read(event, state, moment));
        }
        return PartitionParts.KEPT;
    }

    @Override
    public Optional<Answer> answer() {
        if (moved.size() > 1) {
            return Optional.of(
                    new Malformed(
                            FieldType.INVALID_FIELD,
                            WalletFields.TO.name(),
                            "the striped account has paid several accounts under this id:"
                                    + " name one with to_account"));
        }
        return Stream.of(moved, others, List.of(NOT_FOUND)).flatMap(List::stream).findFirst();
    }

    /** Asks one partition for the outcome of an id, however old, or for its beginning. */
    private record ById(Id128 source, Id128 id, Reader reader, Answer missing)
            implements Question<Wallets> {
        @Override
        public void need(Wallets committed) {
            committed.needId(source, id);
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now) {
            long begun = committed.begun(source, id);
            long sequence =
                    begun != 0
                            ? begun
                            : committed.decided(source, id).map(DecidedId::sequence).orElse(0L);
            return sequence == 0
                    ? new Finding.Found<>(missing)
                    : new Finding.Logged<>(sequence, this::read);
        }

        private Finding<Wallets> read(Wallets state, Event<Wallets> event, Moment moment) {
            return new Finding.Found<>(
                    event instanceof TransferEvent transfer
                            ? reader.read(transfer, state, moment)
                            : missing);
        }
    }
}
