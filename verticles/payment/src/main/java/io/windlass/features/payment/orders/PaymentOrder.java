package io.windlass.features.payment.orders;

import io.windlass.features.payment.modes.AccountMoves;
import io.windlass.features.payment.provider.Fees;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.LedgerJournal;
import io.windlass.features.payment.state.Orderer;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.orders.Ownership;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A request of another feature to open a payment. Its {@code PaymentOutcome}s arrive as messages:
 * OPENED or REFUSED, then PAID or ENDED.
 *
 * @param back the receiver of the outcomes
 * @param id the id of the payment and of its only order
 * @param payer the person who pays
 * @param payee the seller, created if missing
 * @param amount minor units
 * @param ticket of the buyer's page, see {@link PaymentSettings#ticket}
 */
public record PaymentOrder(
        Back back, Id id, Payer payer, Payee payee, long amount, Denomination money, PaymentSettings.Ticket ticket) {

    /** An id in the partition where the payments of its tenant live. */
    public static final String HOME = Ledger.PREFIX;

    /** The name of a buyer after an erasure. */
    public static final String ERASED = "erased";

    /** For an account that payments open with its first posting, one that they have opened with its seller. */
    public static Optional<String> companion(String accountId) {
        return Optional.of(accountId)
                .filter(id -> id.startsWith(HOME))
                .flatMap(id -> LedgerJournal.companion(id.substring(HOME.length())))
                .map(account -> HOME + account);
    }

    /** The moves of money that follow a change of provider. */
    public static OwnedAccounts.Moves moves(PaymentSettings settings) {
        return new AccountMoves(settings.psp());
    }

    /**
     * The reply address of the ordering feature.
     *
     * @param answer the number of its command that brings the {@code PaymentOutcome}
     * @param subject its own key, returned with each outcome
     */
    public record Back(int answer, String subject) {
        public Orderer orderer(Id id, Arrival arrival, boolean takesStatements) {
            return new Orderer(id.payment(), arrival.from(), answer, subject, takesStatements, "");
        }
    }

    /**
     * An order to refund until the buyer has {@code total} minor units back, counting all refunds and chargebacks. So
     * it cannot refund twice. GIVEN_BACK answers it, and from then on every outcome has a statement.
     *
     * @param total since format 6, a negative one gives up to that much of the failed refunds back to the seller
     * @param payee an account of the wallet; an empty id for the card
     */
    public record Settlement(Back back, Id id, long total, String refundId, TransferOrder.Party payee) {
        /** Called by events of format 4 only. */
        public void send(Channels channels, Moment moment, int partition) {
            channels.send(moment, address(partition), arrival -> new OrderCommand.SettleOrdered(arrival, this));
        }
    }

    /** Names a payment. */
    public record Id(int tenant, String paymentId) {
        Payment.Id payment() {
            return new Payment.Id(tenant, paymentId);
        }

        /** The payment, if the sender of a message has ordered it. */
        public Optional<Payment> orderedBy(Arrival arrival, Payments state) {
            return state.orderers
                    .find(payment())
                    .filter(one -> one.present(state).from() == arrival.from())
                    .flatMap(one -> state.payments.find(one.id()));
        }
    }

    /** The buyer and the return URL. */
    public record Payer(String buyer, String returnUrl) {}

    /** The answer to an order whose seller is closed. */
    public static Answer sellerClosed() {
        return Answer.rejected(PaymentRejection.SELLER_CLOSED);
    }

    /** The mark of an orderer's transfer whose forced reversal becomes an open entry of payments. */
    public static Ownership audited(String resource) {
        return Ownership.of(resource, Payments.SYSTEM, HOME);
    }

    /** The fee on an amount at a rate in hundredths of a percent, as an order has it. No product overflows. */
    public static long fee(long amount, int rate) {
        return amount / Fees.WHOLE * rate + new Fees().of(amount % Fees.WHOLE, rate);
    }

    /** The seller who gets the money. */
    public record Payee(String sellerId, String name) {}

    /**
     * Returns an overload answer if the channel to payments is full.
     *
     * @param partition the partition of {@link #HOME}
     */
    public static Optional<Unavailable> refusal(Channels channels, int partition) {
        return channels.isFull(address(partition))
                ? Optional.of(new Unavailable(
                        Unavailable.Reason.OVERLOADED, "payments are behind: send the same request again later"))
                : Optional.empty();
    }

    /**
     * Cancels an ordered payment that is still open. Either ENDED or PAID is its last outcome, and
     * a charge after ENDED is refunded. Called by events of format 3 only.
     */
    public static void withdraw(Channels channels, Moment moment, int partition, Id id) {
        channels.send(moment, address(partition), arrival -> new OrderCommand.WithdrawPayment(arrival, id));
    }

    /** Delivers the order of a payment if it is paid. Called by events of format 3 only. */
    public static void release(Channels channels, Moment moment, int partition, Id id) {
        channels.send(moment, address(partition), arrival -> new OrderCommand.ReleasePayment(arrival, id));
    }

    /** Sends the order with the texts of its page; its outcomes have statements. Called by events of format 4 only. */
    public void checkOut(Channels channels, Moment moment, int partition, String description, String email) {
        channels.send(
                moment,
                address(partition),
                arrival -> new OrderCommand.OrderCheckout(arrival, this, description, email));
    }

    /** Removes the buyer's name and address from a payment. Called by events of format 4 only. */
    public static void eraseBuyer(Channels channels, Moment moment, int partition, Id id) {
        channels.send(moment, address(partition), arrival -> new OrderCommand.EraseBuyer(arrival, id));
    }

    /** The channel address of the payments in a partition. */
    public static int address(int partition) {
        return ChannelAddress.of(partition, Payments.SYSTEM);
    }
}
