package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The adapter for 0.3.0, which sends a Java name in place of the number of a {@link RelayedType}. Its names and
 * hashes are frozen in {@code format-3-names.tsv}, so they need not match any class of today. Serves one value.
 *
 * <pre>
 * record     18 | class | its components
 * constant   16 | class, with the hash 0 | name text
 * class      index u16, in the order of first use; then, the first time, name text | hash u32
 * </pre>
 */
final class Format3Names {
    static final int FORMAT = 3;
    static final int CONSTANT = 16;
    static final int RECORD = 18;

    /** Each is "class hash" or "class 0 constant", with slashes in the class, which tools that rename leave alone. */
    private static final NumberedNames FROZEN = new NumberedNames("format-3-names.tsv");

    private final List<String> classes = new ArrayList<>();

    /** Writes the kind and the name of a type; false if 0.3.0 lacks it. */
    boolean write(RelayedType type, Sink sink) {
        Optional<String> name = FROZEN.name(type.number());
        if (name.isEmpty()) {
            return false;
        }
        String[] words = name.get().split(" ", -1);
        boolean isConstant = words.length > 2;
        sink.u8(isConstant ? CONSTANT : RECORD);
        int index = classes.indexOf(words[0]);
        if (index < 0) {
            sink.u16(classes.size()).text(words[0].replace('/', '.')).u32(Integer.parseUnsignedInt(words[1], 16));
            classes.add(words[0]);
        } else {
            sink.u16(index);
        }
        if (isConstant) {
            sink.text(words[2]);
        }
        return true;
    }

    RelayedType read(int kind, Source source) {
        int index = source.u16();
        if (index == classes.size()) {
            classes.add(source.text().replace('.', '/') + " " + Integer.toHexString(source.u32()));
        }
        String name = kind == CONSTANT ? classes.get(index) + " " + source.text() : classes.get(index);
        return RelayedType.numbered(FROZEN.number(name).orElseThrow(() -> new UnknownValueException(name)));
    }
}
