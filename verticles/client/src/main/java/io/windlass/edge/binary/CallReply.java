package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import java.util.Optional;

/**
 * The answer to a call: status u16, flags u16, retry after u32, position length u16, the position,
 * and the body to the payload's end.
 *
 * @param status the equivalent HTTP status
 * @param flags {@link #REPLAYED}
 * @param retryAfterSeconds the suggested delay before a retry, up to 2^32-1; 0 if unknown
 * @param position the value of the HTTP header {@code Windlass-Position}; empty if there is none
 * @param body the JSON body in UTF-8, as in HTTP
 */
public record CallReply(int status, int flags, long retryAfterSeconds, String position, ByteBuf body)
        implements Payload {
    /** Flag: the request is a duplicate, and this is the original answer. */
    public static final int REPLAYED = 1;

    private static final int FLAGS_AT = 2;
    private static final int RETRY_AFTER_AT = 4;
    private static final int POSITION_LENGTH_AT = 8;
    private static final int POSITION_AT = 10;

    /** Parses a reply. Its body is a slice of {@code payload}, not a copy. */
    static Optional<CallReply> read(ByteBuf payload) {
        Optional<String> position = Texts.of(payload, POSITION_LENGTH_AT, POSITION_AT);
        if (position.isEmpty()) {
            return Optional.empty();
        }
        int at = payload.readerIndex();
        int bodyAt = POSITION_AT + payload.getUnsignedShortLE(at + POSITION_LENGTH_AT);
        return Optional.of(new CallReply(
                payload.getUnsignedShortLE(at),
                payload.getUnsignedShortLE(at + FLAGS_AT),
                payload.getUnsignedIntLE(at + RETRY_AFTER_AT),
                position.get(),
                payload.slice(at + bodyAt, payload.readableBytes() - bodyAt)));
    }

    @Override
    public FrameType type() {
        return FrameType.CALL_REPLY;
    }

    @Override
    public void write(ByteBuf target) {
        byte[] text = Texts.bytes(position);
        target.writeShortLE(status).writeShortLE(flags).writeIntLE((int) retryAfterSeconds);
        target.writeShortLE(text.length).writeBytes(text);
        target.writeBytes(body, body.readerIndex(), body.readableBytes());
    }
}
