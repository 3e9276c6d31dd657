package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The reversed part of a transfer.
 *
 * @param id of the original transfer
 * @param amount the total reversed, minor units
 * @param newest the latest reversals, oldest first
 */
public record Reversal(Id id, long amount, List<Part> newest) {
    /** Rows in the partition that pays the reversals, which caps them at the original amount. */
    public static final RecordTable<Id, Reversal> GIVEN = RecordTable.of("reversals-given", Id.class, Reversal.class);

    /** Rows in the partition that receives the reversals, if it is another one. */
    public static final RecordTable<Id, Reversal> TAKEN = RecordTable.of("reversals-taken", Id.class, Reversal.class);

    private static final int PARTS_MAX = 16;

    /**
     * Identifies a transfer.
     *
     * @param account the name hash of its source account
     * @param transfer its id
     */
    public record Id(Id128 account, Id128 transfer) {
        /** The id of the transfer that {@code reversal} reverses. */
        public static Id of(Transfer reversal, Note.Original original) {
            return original.part()
                    .map(Id::of)
                    .orElseGet(() -> new Id(reversal.to().name(), original.id().value()));
        }

        /** The id of a capture or a leg, see {@link Note.Original#part}. */
        public static Id of(Id128 part) {
            return new Id(part, part);
        }
    }

    /**
     * One reversal.
     *
     * @param id its id, scoped to the receiver of the original transfer
     * @param amount minor units
     */
    public record Part(CommandId id, long amount) {}

    static Reversal none(Id id) {
        return new Reversal(id, 0, List.of());
    }

    Reversal plus(Part reversal) {
        List<Part> parts = new ArrayList<>(newest);
        parts.add(reversal);
        int first = Math.max(0, parts.size() - PARTS_MAX);
        return new Reversal(id, amount + reversal.amount(), List.copyOf(parts.subList(first, parts.size())));
    }

    /** Returns a copy without {@code reversal}, which the other partition has refused. */
    Reversal minus(Part reversal) {
        return new Reversal(
                id,
                amount - reversal.amount(),
                newest.stream().filter(part -> !part.id.equals(reversal.id())).toList());
    }

    /** Adds the changes since this sum was archived. A negative part undoes an archived one. */
    Reversal followedBy(Reversal changes) {
        Reversal sum = this;
        for (Part part : changes.newest) {
            sum = part.amount < 0 ? sum.minus(part) : sum.plus(part);
        }
        return new Reversal(id, amount + changes.amount, sum.newest);
    }

    /** The entry of an archived sum. */
    Sink encode() {
        Sink sink = new Sink(0).u64(amount).u8(newest.size());
        newest.forEach(part -> sink.u128(part.id.value()).text(part.id.text()).u64(part.amount));
        return sink;
    }

    static Reversal decode(Id id, Source source) {
        return new Reversal(
                id,
                source.u64(),
                Stream.generate(() -> new Part(new CommandId(source.u128(), source.text()), source.u64()))
                        .limit(source.u8())
                        .toList());
    }
}
