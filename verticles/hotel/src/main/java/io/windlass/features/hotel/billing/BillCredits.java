package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Tender;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the amounts that a guest need not pay: credits, the write-off and the cancellation. Used by one event. */
final class BillCredits {
    private final boolean keepsLines;
    private final List<Credit> lines;
    private long writtenOff;
    private long recovered;
    private Optional<Bill.Annulment> annulment;

    BillCredits(Bill bill) {
        this.keepsLines = bill.firstOwned().isPresent();
        this.lines = new ArrayList<>(bill.credits());
        this.writtenOff = bill.writtenOff();
        this.recovered = bill.recovered();
        this.annulment = bill.annulment();
    }

    List<Credit> lines() {
        return List.copyOf(lines);
    }

    long writtenOff() {
        return writtenOff;
    }

    long recovered() {
        return recovered;
    }

    void add(Credit credit) {
        lines.add(credit);
    }

    void cancel(String id) {
        lines.replaceAll(one -> one.id().equals(id) ? one.with(one.amount(), one.reason(), true) : one);
    }

    void eraseReasons() {
        annulment = annulment.map(one -> new Bill.Annulment(one.by(), "", one.credit(), one.otherRefunds()));
        lines.replaceAll(one -> one.with(one.amount(), "", one.isVoid()));
    }

    void writeOff(long debt) {
        writtenOff += debt;
    }

    /** Counts a refund of the stay whose change or cancellation a restore has lost. */
    void recover(long amount) {
        recovered += amount;
    }

    /**
     * Cancels a bill with {@code refunded} in refunds. A cancellation that a restore has lost was in time for its own.
     */
    void annul(String by, String reason, long forgiven, long refunded) {
        Bill.Annulment first = annulment.orElse(new Bill.Annulment(by, reason, 0, refunded - recovered));
        annulment = Optional.of(new Bill.Annulment(first.by(), first.reason(), forgiven, first.otherRefunds()));
        writtenOff += recovered;
        recovered = 0;
    }

    Optional<Bill.Annulment> annulment() {
        return annulment;
    }

    /** Counts a refund that the cancellation has not caused. */
    void countOtherRefund(long amount) {
        annulment = annulment.map(one -> one.plusOtherRefunds(amount));
    }

    void refundedElsewhere(String refundId, long amount) {
        addRefund(refundId, amount, annulment.isPresent());
        countOtherRefund(amount);
    }

    /** Turns a refund that the stay did not order into a credit. Its id is empty if that is unknown. */
    private void addRefund(String refundId, long amount, boolean isLate) {
        if (!keepsLines || amount <= 0) {
            writtenOff += amount;
            return;
        }

        if (lines.size() >= Credit.COUNT_MAX) {
            join(amount, isLate);
            return;
        }
        String id = refundId;
        for (int number = 1; id.isEmpty() || has(id); number++) {
            id = "refund-" + number;
        }
        lines.add(new Credit(id, Credit.Kind.REFUND, amount, "", isLate, false));
    }

    private boolean has(String id) {
        return lines.stream().anyMatch(one -> one.id().equals(id));
    }

    private void join(long amount, boolean isLate) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            Credit one = lines.get(i);
            if (one.kind() == Credit.Kind.REFUND && !one.isVoid() && one.isLate() == isLate) {
                lines.set(i, one.with(one.amount() + amount, one.reason(), false));
                return;
            }
        }
        writtenOff += amount;
    }

    /** Takes back a refund that is undone: from its own credit if that is known, or else from the newest ones. */
    void revoke(String refundId, long amount) {
        countOtherRefund(-amount);
        takeBack(refundId, amount);
    }

    private void takeBack(String refundId, long amount) {
        boolean isKnown = has(refundId);
        long left = amount;
        for (int i = lines.size() - 1; i >= 0 && left > 0; i--) {
            Credit one = lines.get(i);
            if (one.kind() == Credit.Kind.REFUND && (!isKnown || one.id().equals(refundId))) {
                long part = Math.min(left, one.amount());
                lines.set(i, one.with(one.amount() - part, one.reason(), one.isVoid()));
                left -= part;
            }
        }
        lines.removeIf(one -> one.amount() == 0);
        writtenOff = Math.max(0, writtenOff - left);
    }

    /** Lets the write-off and the recovered refunds shrink with the debt of {@code bill}. */
    void follow(Bill bill) {
        writtenOff = bill.standingWriteOff();
        recovered = Math.min(recovered, Math.max(0, bill.unpaid() - writtenOff));
    }

    /** A payment without the grant of its reversals that are undone, if those are credits. */
    Tender revoking(Tender tender, long reversed) {
        return keepsLines && reversed < 0 ? tender.revoking(-reversed) : tender;
    }

    /**
     * Counts the reversals of a payment from before format 6, of which the stay hears only with its next refund.
     *
     * @param beyond the part that exceeds the granted refunds, which is all that format 5 counts
     */
    void addOlderReversal(long reversed, long beyond, Bill bill) {
        boolean isLate = bill.refunds().stream()
                .anyMatch(one ->
                        one.kind() == Movement.Kind.CANCELLATION_REFUND && one.state() == Movement.State.SUCCEEDED);
        if (keepsLines && reversed < 0) {
            takeBack("", -reversed);
        } else {
            addRefund("", keepsLines ? reversed : beyond, isLate);
        }
    }
}
