package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import java.util.Optional;

/**
 * The optional details of a transfer.
 *
 * <pre>
 *   description text | metadata | reversal u8 (0 = none, 1 = amount, 2 = remainder), then:
 *   flags u8 | id 16 | [id text] | amount u64
 * </pre>
 *
 * @param description free text, may be empty
 * @param metadata client-defined strings
 * @param original the transfer that this one reverses
 */
public record Note(String description, Metadata metadata, Optional<Original> original) {
    /** The note of a transfer that has none. */
    public static final Note NONE = new Note("", Metadata.NONE, Optional.empty());

    private static final int NONE_REVERSED = 0;
    private static final int PART = 1;
    private static final int REST = 2;

    /**
     * The transfer being reversed, whose source gets the money back.
     *
     * @param id its id
     * @param amount its amount in minor units, which caps all reversals together
     * @param isRest whether the request named no amount and so reverses the remainder
     */
    public record Original(CommandId id, long amount, boolean isRest) {}

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Adds the fields in which it differs from another one. */
    void compare(Note other, Differences differs) {
        differs.compare("description", description, other.description)
                .compare("metadata", metadata, other.metadata);
        if (!original.map(Original::id).equals(other.original.map(Original::id))) {
            differs.add("transfer_id");
        }
    }

    void write(Sink sink) {
        sink.text(description);
        metadata.write(sink);
        sink.u8(original.map(one -> one.isRest ? REST : PART).orElse(NONE_REVERSED));
        original.ifPresent(
                one -> {
                    Transfer.write(one.id, 0, sink);
                    sink.u64(one.amount);
                });
    }

    static Note read(Source source) {
        String description = source.text();
        Metadata metadata = Metadata.read(source);
        int reversed = source.u8();
        if (reversed == NONE_REVERSED) {
            return new Note(description, metadata, Optional.empty());
        }
        boolean hasText = source.u8() == 1;
        CommandId id = CommandId.read(source.u128(), hasText, source);
        return new Note(
                description,
                metadata,
                Optional.of(new Original(id, source.u64(), reversed == REST)));
    }
}
