package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * An order from another feature to move money between two accounts, wherever they are. Its outcome
 * comes back once, as a message: see the package page.
 *
 * @param answer the number of the orderer's command that brings the {@link TransferOutcome}
 * @param subject a correlation id, returned with the outcome
 * @param id the transfer id. It shares the source account's scope with client ids, so it needs a
 *     prefix that clients do not use.
 * @param tenant the owning tenant
 * @param from the source account
 * @param to the destination account
 * @param amount minor units, at least 1
 * @param currency see {@link Denomination#currency}
 */
public record TransferOrder(
        int answer, String subject, String id, int tenant, Party from, Party to, long amount, int currency) {
    /**
     * A flag of {@code answer}, from format 4, for a transfer within one partition: only a refusal is answered. The
     * order is acknowledged after the orderer has taken that answer, so an acknowledgement without one means success.
     */
    public static final int QUIET = 1 << 16;

    /** The address of the wallet that takes the order. */
    public int address() {
        return ChannelAddress.of(from.partition, Crossings.SYSTEM);
    }

    /**
     * An account and its partition.
     *
     * @param accountId its id
     * @param partition the number of the partition that it lives in, see {@link
     *     io.windlass.kernel.endpoint.Verb.Intent#across}
     */
    public record Party(String accountId, int partition) {}

    /**
     * Applies back-pressure: returns an overload error if the channel to {@code partition} is full.
     *
     * @param channels the orderer's channels
     */
    public static Optional<Unavailable> refusal(Channels channels, int partition) {
        return Crossings.refusal(channels, partition);
    }

    /**
     * Sends the order. Called by events only.
     *
     * @param channels the orderer's channels
     * @param moment of the event
     */
    public void send(Channels channels, Moment moment) {
        send(channels, moment, "", Labels.NONE);
    }

    /** Sends the order of a transfer that stores its owner, which needs format 6. */
    public void send(Channels channels, Moment moment, String description, Labels labels, Ownership owner) {
        channels.send(
                moment, address(), arrival -> command(arrival, transfer(description, labels, Optional.of(owner))));
    }

    /** Sends it as an {@link OrderPosting}, which needs format 6. */
    public void post(Channels channels, Moment moment, String description, Labels labels, Ownership owner) {
        channels.send(
                moment,
                address(),
                arrival -> new OrderPosting(arrival, transfer(description, labels, Optional.of(owner))));
    }

    /** Sends the order with the description and the metadata of its transfer. */
    public void send(Channels channels, Moment moment, String description, Labels labels) {
        channels.send(moment, address(), arrival -> command(arrival, transfer(description, labels, Optional.empty())));
    }

    /**
     * The payment that a refund comes from.
     *
     * @param returned the minor units that the orderer knows to have gone back
     */
    public record Refunded(String payer, String transferId, long returned) {}

    /** Sends the order as an {@link OrderRefund}, for a payment that stores no owner. */
    public void refund(Channels channels, Moment moment, String description, Labels labels, Refunded payment) {
        Reversal.Id paid = new Reversal.Id(
                AccountId.of(tenant, payment.payer).name(),
                CommandId.of(payment.transferId).value());
        channels.send(
                moment,
                address(),
                arrival -> new OrderRefund(
                        command(arrival, transfer(description, labels, Optional.empty())), paid, payment.returned));
    }

    private OrderTransfer command(Arrival arrival, Transfer transfer) {
        return new OrderTransfer(arrival, answer, subject, transfer, to.partition);
    }

    Transfer transfer(String description, Labels labels, Optional<Ownership> owner) {
        return new Transfer(
                CommandId.of(id),
                tenant,
                AccountId.of(tenant, from.accountId),
                AccountId.of(tenant, to.accountId),
                amount,
                currency,
                new Note(description, labels.metadata(), Optional.empty()).ownedBy(owner.map(Ownership::stored)));
    }
}
