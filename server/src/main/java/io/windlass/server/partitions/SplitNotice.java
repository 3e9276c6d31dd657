package io.windlass.server.partitions;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.server.config.PartitionGroup;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * A stage of a split, as its driver tells every node. The answer is the node's reason against the split, or empty.
 *
 * <pre>group text | generation of the parents u8 | step u8 | detail text</pre>
 *
 * @param detail why an attempt has failed
 */
public record SplitNotice(String group, int generation, Step step, String detail) {
    /** The work of a node; its word is the state that operators see. */
    public enum Step implements StoredCode {
        /** Only looks for a reason against the split. */
        @Code(0)
        CHECKING,
        /** Holds new requests, and answers when those in flight have ended. */
        @Code(2)
        DRAINING,
        /** Starts the children. */
        @Code(3)
        FORKING,
        /** Serves requests until the next attempt. */
        @Code(4)
        WAITING,
        /** Serves requests; no attempt follows. */
        @Code(5)
        FAILED,
        /** Forgets an earlier failure; the driver may be ahead of this notice. */
        @Code(1)
        REQUESTED;

        private static final StoredCodes<Step> CODES = StoredCodes.of(Step.class);
    }

    static SplitNotice of(PartitionGroup group, Step step) {
        return new SplitNotice(group.name(), group.generation(), step, "");
    }

    byte[] encode() {
        return new Sink(64)
                .text(group)
                .u8(generation)
                .u8(step.code())
                .text(detail)
                .toBytes();
    }

    static SplitNotice read(byte[] bytes) {
        Source source = new Source(bytes);
        return new SplitNotice(source.text(), source.u8(), Step.CODES.get(source.u8()), source.text());
    }

    /** The step as {@code GET /v1/cluster} shows it. */
    String state() {
        return step.name().toLowerCase(Locale.ROOT);
    }

    /** The answer to a notice: the number of the reason and the detail, or nothing for consent. */
    static byte[] encodeAnswer(Optional<Unavailable> refusal) {
        return refusal.map(why -> why.reason().number() + " " + why.detail())
                .orElse("")
                .getBytes(StandardCharsets.UTF_8);
    }

    static Optional<Unavailable> readAnswer(byte[] answer) {
        String[] parts = new String(answer, StandardCharsets.UTF_8).split(" ", 2);
        return parts.length < 2
                ? Optional.empty()
                : Optional.of(new Unavailable(
                        Unavailable.Reason.of(Integer.parseInt(parts[0])).orElse(Unavailable.Reason.NO_LEADER),
                        parts[1]));
    }
}
