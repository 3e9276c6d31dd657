package io.windlass.edge.cluster.codec;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes and decodes a sequence of a feature's commands. Any thread. Little-endian.
 *
 * <pre>
 *   command   type u16 | version u8 | length u32 | canonical form
 * </pre>
 *
 * @param <S> the state of the feature
 */
public final class CommandCodec<S> {
    private static final int VERSION_BITS = 8;

    private final Map<Integer, MessageType<Command<S>>> known = new HashMap<>();
    private final Map<Integer, Integer> newest = new HashMap<>();

    /** A codec for the commands that the feature declares. */
    public CommandCodec(Feature<S> feature) {
        for (MessageType<Command<S>> type : feature.commands()) {
            known.put(key(type.number(), type.version()), type);
            newest.merge(type.number(), type.version(), Math::max);
        }
    }

    /** Appends {@code command} to {@code sink}. */
    public void write(Command<S> command, Sink sink) {
        Integer version = newest.get(command.type());
        Invariant.hold(version != null, "a command type is not declared by its feature");
        sink.u16(command.type()).u8(version);
        int start = sink.length();
        sink.u32(0);
        command.write(sink);
        sink.u32At(start, sink.length() - start - Integer.BYTES);
    }

    /** The format that introduced the version in which {@code command} is written. */
    public int format(Command<S> command) {
        return known.get(key(command.type(), newest.get(command.type()))).format();
    }

    /** Reads the next command; empty if this build does not know its kind. */
    public Optional<Command<S>> read(Source source) {
        int type = source.u16();
        MessageType<Command<S>> found = known.get(key(type, source.u8()));
        int end = source.u32() + source.position();
        Optional<Command<S>> command = Optional.ofNullable(found).map(one -> one.read(source));
        source.position(end);
        return command;
    }

    private static int key(int type, int version) {
        return type << VERSION_BITS | version;
    }
}
