package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
 * @param note the first share of a list has the note of its group; each has what its leg reverses
 *     and the hold that pays it. Stored only if it is not empty, which the top bit of {@code leg}
 *     tells
 */
public record Share(
        int leg, Id128 account, long amount, int currency, int other, CommandId id, String counterparty, Note note) {
    private static final int FIXED_BYTES = 56;
    private static final int NOTED = Integer.MIN_VALUE;

    /** The side of the payer. */
    public static Share given(int index, Transfer moved, int other) {
        return new Share(
                index,
                moved.from().name(),
                -moved.amount(),
                moved.currency(),
                other,
                moved.id(),
                moved.to().text(),
                Note.NONE);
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
                moved.from().text(),
                Note.NONE);
    }

    /** The shares of a partition in a group, in the order of the legs. */
    public static List<Share> of(List<Leg> legs, int partition) {
        List<Share> shares = new ArrayList<>();
        for (int i = 0; i < legs.size(); i++) {
            Leg leg = legs.get(i);
            Transfer moved = leg.transfer();
            Note own = Note.NONE
                    .reversing(moved.note()
                            .original()
                            .filter(original -> original.part().isPresent()))
                    .ofLeg(moved.note().own());
            if (leg.from() == partition) {
                shares.add(given(i + leg.skipped(), moved, leg.to()).with(own));
            }
            if (leg.to() == partition) {
                shares.add(taken(i + leg.skipped(), moved, leg.from()).with(own));
            }
        }
        return noted(shares, legs.get(0).transfer().note());
    }

    /** Gives the first of {@code shares} the note of their {@code group}, if that has details. */
    public static List<Share> noted(List<Share> shares, Note group) {
        List<Share> all = new ArrayList<>(shares);
        if (!all.isEmpty()) {
            all.set(0, all.get(0).with(all.get(0).note.within(group)));
        }
        return List.copyOf(all);
    }

    /** Books this side on the clearing account with {@code partition}. */
    public void book(Wallets state, int partition, int tenant, Moment moment) {
        Id128 second = Wallets.name(tenant, counterparty);
        long weight = gives() ? TransitChecksums.weight(account, second) : TransitChecksums.weight(second, account);
        state.crossings().book(partition, tenant, currency, -amount, weight, moment);
    }

    /** Indexes the value date of the shares that an event has posted. */
    public static void keepDate(Wallets state, List<Share> shares, Moment moment) {
        if (!shares.isEmpty()) {
            state.checkpoints().keepDate(shares.get(0).note, moment);
        }
    }

    /** Records the reversals that {@code shares} pay, or undoes that. */
    static void reverse(Wallets state, List<Share> shares, boolean isUndone) {
        for (Share share : shares) {
            if (share.gives()) {
                share.note
                        .original()
                        .flatMap(Note.Original::part)
                        .ifPresent(part ->
                                state.reversals().givePart(part, new Reversal.Part(share.id, -share.amount), isUndone));
            }
        }
    }

    /** Whether it pays a reversal that exceeds what is left of its leg. */
    boolean reversesTooMuch(Wallets state) {
        Optional<Id128> part = note.original().flatMap(Note.Original::part);
        return gives()
                && part.isPresent()
                && -amount
                        > note.original().orElseThrow().amount()
                                - state.reversals().ofPart(part.get()).amount();
    }

    /** Returns a copy with {@code newNote}. */
    public Share with(Note newNote) {
        return new Share(leg, account, amount, currency, other, id, counterparty, newNote);
    }

    /** Returns a copy with the amount reduced by {@code gone}. */
    public Share less(long gone) {
        return new Share(leg, account, amount - gone, currency, other, id, counterparty, note);
    }

    public boolean gives() {
        return amount < 0;
    }

    /** Its size in a message. */
    int bytes() {
        Sink sink = new Sink(FIXED_BYTES);
        write(sink);
        return sink.length();
    }

    /** Encodes this share into {@code sink}. */
    public void write(Sink sink) {
        sink.u32(note.isEmpty() ? leg : leg | NOTED)
                .u128(account)
                .u64(amount)
                .u32(currency)
                .u32(other);
        sink.u128(id.value()).text(id.text()).text(counterparty);
        if (!note.isEmpty()) {
            note.write(sink);
        }
    }

    /** Reads what {@link #write} wrote. */
    public static Share read(Source source) {
        int leg = source.u32();
        return new Share(
                leg & ~NOTED,
                source.u128(),
                source.u64(),
                source.u32(),
                source.u32(),
                new CommandId(source.u128(), source.text()),
                source.text(),
                (leg & NOTED) == 0 ? Note.NONE : Note.read(source));
    }
}
