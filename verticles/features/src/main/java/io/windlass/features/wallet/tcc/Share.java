package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.rule.CommandId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The debit or credit side of a leg, executed by the account's partition.
 *
 * @param leg the index of the leg, from 0
 * @param account the name hash of the account
 * @param amount minor units: negative for a debit
 * @param currency number of the currency
 * @param other the partition of the other side, {@link Leg#HERE} if it is the coordinator's
 * @param id of the group or the hold, for statements
 * @param counterparty the account on the other side, for statements
 */
public record Share(
        int leg,
        Id128 account,
        long amount,
        int currency,
        int other,
        CommandId id,
        String counterparty) {
    private static final int FIXED_BYTES = 56;

    /** The side of the payer. */
    public static Share given(int index, Transfer moved, int other) {
        return new Share(
                index,
                moved.from().name(),
                -moved.amount(),
                moved.currency(),
                other,
                moved.id(),
                moved.to().text());
    }

    /** The side of the receiver. */
    public static Share taken(int index, Transfer moved, int other) {
        return new Share(
                index,
                moved.to().name(),
                moved.amount(),
                moved.currency(),
                other,
                moved.id(),
                moved.from().text());
    }

    /** The shares of a partition in a group, in the order of the legs. */
    public static List<Share> of(List<Leg> legs, int partition) {
        List<Share> shares = new ArrayList<>();
        for (int i = 0; i < legs.size(); i++) {
            Leg leg = legs.get(i);
            Transfer moved = leg.transfer();
            if (leg.from() == partition) {
                shares.add(given(i, moved, leg.to()));
            }
            if (leg.to() == partition) {
                shares.add(taken(i, moved, leg.from()));
            }
        }
        return List.copyOf(shares);
    }

    /** Returns a copy with the amount reduced by {@code gone}. */
    public Share less(long gone) {
        return new Share(leg, account, amount - gone, currency, other, id, counterparty);
    }

    boolean gives() {
        return amount < 0;
    }

    /** Its size in a message. */
    int bytes() {
        return FIXED_BYTES + (id.text() + counterparty).getBytes(StandardCharsets.UTF_8).length;
    }

    void write(Sink sink) {
        sink.u32(leg).u128(account).u64(amount).u32(currency).u32(other);
        sink.u128(id.value()).text(id.text()).text(counterparty);
    }

    static Share read(Source source) {
        return new Share(
                source.u32(),
                source.u128(),
                source.u64(),
                source.u32(),
                source.u32(),
                new CommandId(source.u128(), source.text()),
                source.text());
    }
}
