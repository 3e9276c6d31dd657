package io.windlass.features.payment.legacy;

import io.windlass.base.wire.Sink;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the ledger the only record of the money of some sellers. Sent by the node, perhaps more than once. It waits
 * until no posting of those sellers is open, so that each counts once.
 *
 * @param refused postings that a freeze or a closure has stopped, which are booked first
 */
@Message(value = 0x0756, format = Ledger.FORMAT)
public record ConvertSellers(List<Seller.Id> ids, List<PendingTransfer.Id> refused) implements PaymentCommand {
    private static final int REFUSED_MAX = 32;

    /** Puts the due conversions before {@code moves}, or old adjustments would count at the new provider. */
    public static List<Command<Payments>> before(List<ModeCommand> moves, Payments committed) {
        List<Command<Payments>> all = new ArrayList<>(due(committed));
        boolean isConverting = !all.isEmpty()
                || (committed.ledger.hasOrders()
                        && committed
                                .accounts
                                .unaligned()
                                .anyMatch(sellers -> sellers.get(0).psp().isEmpty()));
        moves.forEach(move -> all.add(
                isConverting && move instanceof ModeCommand.OpenBooks open ? new OpenUnlessConverting(open) : move));
        return all;
    }

    /** Only a decision knows whether the format has risen, and with it whether the conversions take place. */
    private record OpenUnlessConverting(ModeCommand.OpenBooks open) implements Command<Payments> {
        @Override
        public int type() {
            return open.type();
        }

        @Override
        public void write(Sink sink) {
            open.write(sink);
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.ledger.isAtomic() ? PaymentCommand.nothing() : open.decide(state, moment);
        }
    }

    /** A cluster refuses the conversions until its format has risen. */
    private static List<PaymentCommand> due(Payments committed) {
        List<List<Seller>> older = committed
                .accounts
                .unaligned()
                .filter(sellers -> sellers.get(0).psp().isEmpty())
                .filter(sellers -> committed.books.isOpen(sellers.get(0).id().tenant())
                        || !committed.stripe.hasSessions(sellers.get(0).id().tenant()))
                .toList();
        if (older.isEmpty()) {
            return List.of();
        }
        List<PendingTransfer.Id> refused = new ArrayList<>();
        Set<Seller.Id> waiting = new HashSet<>();
        committed.postingsByTime.between(0, Long.MAX_VALUE, Integer.MAX_VALUE).forEach(posting -> {
            for (String account : List.of(posting.from(), posting.to())) {
                Accounts.subject(Ledger.PAYABLE, account)
                        .or(() -> Accounts.subject(Ledger.PENDING, account))
                        .ifPresent(id -> waiting.add(new Seller.Id(posting.tenant(), id)));
            }
            if (refused.size() < REFUSED_MAX && isBookable(committed, posting)) {
                refused.add(posting.id());
            }
        });
        return older.stream()
                .map(sellers -> sellers.stream()
                        .filter(one -> !waiting.contains(one.id()) && isReady(committed, one))
                        .map(Seller::id)
                        .toList())
                .filter(ids -> !ids.isEmpty() || !refused.isEmpty())
                .<PaymentCommand>map(ids -> new ConvertSellers(ids, List.copyOf(refused)))
                .toList();
    }

    private static boolean isBookable(Payments state, PendingTransfer posting) {
        return !posting.retry().isOver()
                && Stream.of(posting.from(), posting.to())
                        .allMatch(account -> state.ledger.journal.isBookable(
                                posting.tenant(), account, posting.money(), posting.amount()));
    }

    /** The money of each provider has to be in its own accounts. */
    private static boolean isReady(Payments state, Seller seller) {
        int tenant = seller.id().tenant();
        return seller.psp().isEmpty() && state.books.isSorted(tenant) && state.accounts.isBookable(seller);
    }

    /** A posting under way may be too new for the rows that have chosen the sellers. */
    @Override
    public Outcome<Payments> decide(Payments state, Moment moment) {
        List<PendingTransfer.Id> bookable = refused.stream()
                .filter(id -> state.postings
                        .find(id)
                        .filter(one -> isBookable(state, one))
                        .isPresent())
                .toList();
        if (!bookable.isEmpty()) {
            return Outcome.logged(new SellersConverted(new ConvertSellers(List.of(), bookable)));
        }

        List<Seller.Id> ready = ids.stream()
                .filter(id -> state.sellers
                        .find(id)
                        .filter(one -> isReady(state, one))
                        .isPresent())
                .toList();
        return ready.isEmpty() || state.ledger.hasOrders()
                ? PaymentCommand.nothing()
                : Outcome.logged(new SellersConverted(new ConvertSellers(ready, List.of())));
    }

    /** The ledger alone has the money of some sellers. */
    @Message(value = 0x07DE, format = Ledger.FORMAT)
    public record SellersConverted(ConvertSellers cause) implements PaymentEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            cause.refused.forEach(id -> state.ledger.repeat(state.postings.get(id), moment));
            cause.ids.forEach(id -> state.accounts.adopt(state.seller(id), moment));
        }
    }
}
