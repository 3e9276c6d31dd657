package io.windlass.kernel.rule;

import io.windlass.base.wire.Source;
import java.util.List;
import java.util.function.Function;

/**
 * Identifies a type of command or event, and decodes it.
 *
 * @param number unique across all features, 1 to 65,535, never reused
 * @param version the layout version, from 1; older versions stay readable
 * @param format the format that introduced the message; it is refused until every node reads that
 *     format, see {@code io.windlass.kernel.format}
 * @param name the name in messages and streams, for example {@code Transferred}
 * @param reader reads what {@code write} wrote
 * @param <M> commands or events of one feature
 */
public record MessageType<M>(int number, int version, int format, String name, Function<Source, ? extends M> reader) {
    /** Reads a message body. */
    public M read(Source source) {
        return reader.apply(source);
    }

    /** The oldest format that has any of {@code types}. */
    public static <M> int firstFormat(List<MessageType<M>> types) {
        return types.stream().mapToInt(MessageType::format).min().orElse(1);
    }
}
