package io.windlass.edge.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.windlass.base.wire.Sink;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Buffers the replies of one connection in order and sends them together. If rendering a reply
 * throws, an error replaces it. Used on the connection's event loop.
 */
final class RespReplies {
    /** The flush threshold; larger buffers waste memory. */
    private static final int PART_BYTES = 60 * 1_024;

    private final ConnectionCommands ownCommands;
    private final Consumer<ByteBuf> line;

    /** The unsent replies. Empty after each {@link #send}, so an idle connection holds none. */
    private Optional<Sink> part = Optional.empty();

    /**
     * Creates an empty buffer.
     *
     * @param ownCommands provides the protocol version
     * @param line sends bytes to the client
     */
    RespReplies(ConnectionCommands ownCommands, Consumer<ByteBuf> line) {
        this.ownCommands = ownCommands;
        this.line = line;
    }

    /** Writes the answer from a partition. */
    void add(Answer answer) {
        Sink out = part();
        int begin = out.length();
        RespWriter writer = new RespWriter(out, ownCommands.version());
        try {
            if (answer instanceof Answer.Accepted accepted) {
                writer.document(accepted.document());
            } else {
                writer.error(RespErrors.of(answer));
            }
        } catch (RuntimeException | Error exception) {
            fail(out, begin, exception);
        }
        sendIfLong();
    }

    /** Writes the reply to a command about the connection. */
    void addOwn(String name, List<String> words) {
        Sink out = part();
        int begin = out.length();
        try {
            ownCommands.answer(name, words, out);
        } catch (RuntimeException | Error exception) {
            fail(out, begin, exception);
        }
        sendIfLong();
    }

    /** Calls {@code reply} with a writer and returns its result. */
    <T> T write(Function<RespWriter, T> reply) {
        return reply.apply(new RespWriter(part(), ownCommands.version()));
    }

    /** Begins an array, whose elements are the next replies. */
    void beginArray(int size) {
        new RespWriter(part(), ownCommands.version()).array(size);
    }

    /** Writes an error. */
    void addError(String text) {
        new RespWriter(part(), ownCommands.version()).error(text);
    }

    /** Sends what was written. */
    void send() {
        Optional<Sink> written = part;
        part = Optional.empty();
        written.map(RespReplies::buffer).ifPresent(line);
    }

    /** Wraps the bytes; the capacity of the buffer is the memory that they hold. */
    static ByteBuf buffer(Sink replies) {
        return Unpooled.wrappedBuffer(replies.array()).writerIndex(replies.length());
    }

    private void fail(Sink out, int begin, Throwable exception) {
        out.rewind(begin);
        InternalErrors.RESP.add(exception);
        new RespWriter(out, ownCommands.version()).error(RespErrors.of(Unavailable.FAILED));
    }

    private void sendIfLong() {
        if (part().length() > PART_BYTES) {
            send();
        }
    }

    private Sink part() {
        if (part.isEmpty()) {
            part = Optional.of(new Sink(RespWriter.USUAL_BYTES));
        }
        return part.get();
    }
}
