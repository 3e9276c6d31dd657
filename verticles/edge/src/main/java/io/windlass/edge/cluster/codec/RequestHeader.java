package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/**
 * The header of a request to another node: form u8 | partition u32 | feature text.
 *
 * <pre>
 *   COMMANDS   commands to the end            answer: one reply each
 *   PACKED     kind u32 | tenant u32 | reads u8 | commands to the end    answer: their results
 *   ITEMS      items in the layout of their feature    answer: their outcomes
 *   CLAIMS     count u32 | each: place u32, key note | a request of ITEMS, or of one of COMMANDS    answer: its own
 *   an empty answer: the node does not lead the partition, and nothing was executed
 *   LEADER     nothing     answer: the name of the node that does, empty if this one knows no other
 * </pre>
 *
 * @param form the payload type
 * @param partition the target partition
 * @param feature the name of the feature that owns the commands
 */
public record RequestHeader(Form form, int partition, String feature) {
    /** The format that {@link Form#CLAIMS} came with. */
    public static final int CLAIMS_FORMAT = 6;

    /** The type of the payload that follows the header. */
    public enum Form implements StoredCode {
        /** Commands in their canonical form, see {@link CommandCodec}. */
        @Code(0)
        COMMANDS,
        /** Packed commands, as received on the binary port. */
        @Code(1)
        PACKED,
        /** Asks which node leads the partition. */
        @Code(2)
        LEADER,
        /** A step of a relayed task, see {@link io.windlass.edge.cluster.relay}. */
        @Code(3)
        RELAY,
        /** Packed items of JSON requests, see {@link io.windlass.kernel.packed.ItemCodec}. */
        @Code(4)
        ITEMS,
        /** Commands with the first notes of their keys, see {@link io.windlass.kernel.packed.KeyClaim}. */
        @Code(5)
        CLAIMS;

        private static final StoredCodes<Form> CODES = StoredCodes.of(Form.class);
    }

    /** Appends the header to {@code sink}. */
    public void write(Sink sink) {
        sink.u8(form.code()).u32(partition).text(feature);
    }

    /** Reads a header from {@code source}. */
    public static RequestHeader read(Source source) {
        Form form = Form.CODES.get(source.u8());
        int partition = source.u32();
        return new RequestHeader(form, partition, source.text());
    }
}
