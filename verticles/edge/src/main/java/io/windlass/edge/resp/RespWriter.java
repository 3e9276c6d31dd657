package io.windlass.edge.resp;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Decimals;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.protocol.RespCommand;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes replies in version 2 or 3 of the protocol (Redis serialization protocol specification). As
 * a {@link DocumentWriter} it writes values without their names, see {@link RespCommand}.
 */
final class RespWriter implements DocumentWriter {
    static final int RESP2 = 2;
    static final int RESP3 = 3;
    static final int USUAL_BYTES = 256;

    private static final int LINE_END = '\n' << Byte.SIZE | '\r';

    private final Sink out;
    private final boolean isResp3;

    /** Writes to {@code out} in the protocol {@code version}. */
    RespWriter(Sink out, int version) {
        this.out = out;
        this.isResp3 = version == RESP3;
    }

    /** Writes a document's only value, or else all its values as an array. */
    void document(Document document) {
        int count = Count.of(document);
        if (count != 1) {
            header('*', count);
        }
        document.write(this);
    }

    /** Writes a simple string, which must be ASCII without line breaks. */
    void simple(String text) {
        out.u8('+');
        line(text);
    }

    /** Writes an error; line ends become spaces. */
    void error(String text) {
        out.u8('-');
        line(text.replaceAll("[\r\n]+", " "));
    }

    /** Begins a map with {@code size} entries. */
    void map(int size) {
        header(isResp3 ? '%' : '*', isResp3 ? size : 2L * size);
    }

    /** Begins an array. */
    void array(int size) {
        header('*', size);
    }

    /** Writes a bulk string, one byte per character. */
    void bulk(String text) {
        header('$', text.length());
        line(text);
    }

    private void name(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        header('$', bytes.length);
        out.raw(bytes);
        lineEnd();
    }

    /** Writes an integer. */
    void integer(long value) {
        header(':', value);
    }

    @Override
    public void text(String name, String value) {
        if (name.equals(RespCommand.STATUS)) {
            simple(value);
        } else if (name.equals(RespCommand.BYTES)) {
            bulk(value);
        } else {
            name(value);
        }
    }

    @Override
    public void number(String name, long value) {
        if (!name.equals(RespCommand.SCORE)) {
            integer(value);
        } else if (isResp3) {
            header(',', value);
        } else {
            header('$', length(value));
            number(value);
        }
    }

    @Override
    public void decimal(String name, long units, int places) {
        if (isResp3 && name.equals(RespCommand.SCORE)) {
            out.u8(',');
            line(Decimals.shortest(units, places));
        } else {
            text(name, Decimals.shortest(units, places));
        }
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        array(units.size());
        units.forEach(value -> decimal(name, value, places));
    }

    @Override
    public void flag(String name, boolean value) {
        integer(value ? 1 : 0);
    }

    @Override
    public void absent(String name) {
        if (isResp3) {
            out.u8('_');
            lineEnd();
        } else if (name.equals(RespCommand.PAIR)) {
            header('*', -1);
        } else {
            header('$', -1);
        }
    }

    @Override
    public void object(String name, Document value) {
        throw new Invariant("a reply of the Redis protocol has no objects");
    }

    /** Documents with several values become nested arrays in RESP3 and are flattened in RESP2. */
    @Override
    public void list(String name, List<? extends Document> values) {
        if (name.equals(RespCommand.MAP)) {
            map(values.size());
            values.forEach(value -> value.write(this));
        } else if (isResp3) {
            array(values.size());
            values.forEach(this::document);
        } else {
            Count count = new Count();
            for (Document value : values) {
                value.write(count);
            }
            array(count.members);
            for (Document value : values) {
                value.write(this);
            }
        }
    }

    @Override
    public void texts(String name, List<String> values) {
        array(values.size());
        values.forEach(name.equals(RespCommand.BYTES) ? this::bulk : this::name);
    }

    private void header(char type, long number) {
        out.u8(type);
        number(number);
    }

    private void number(long number) {
        if (number < 0) {
            out.u8('-');
        }
        digits(-Math.abs(number));
        lineEnd();
    }

    /** Takes the negated magnitude, which the lowest number has too. */
    private void digits(long negated) {
        if (negated <= -10) {
            digits(negated / 10);
        }
        out.u8('0' - (int) (negated % 10));
    }

    private static int length(long number) {
        int length = number < 0 ? 2 : 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            length++;
        }
        return length;
    }

    private void line(String text) {
        out.raw(text.getBytes(StandardCharsets.ISO_8859_1));
        lineEnd();
    }

    private void lineEnd() {
        out.u16(LINE_END);
    }

    /** Counts the members of a document. */
    private static final class Count implements DocumentWriter {
        private int members;

        static int of(Document document) {
            Count count = new Count();
            document.write(count);
            return count.members;
        }

        @Override
        public void text(String name, String value) {
            members++;
        }

        @Override
        public void number(String name, long value) {
            members++;
        }

        @Override
        public void decimal(String name, long units, int places) {
            members++;
        }

        @Override
        public void decimals(String name, List<Long> units, int places) {
            members++;
        }

        @Override
        public void flag(String name, boolean value) {
            members++;
        }

        @Override
        public void absent(String name) {
            members++;
        }

        @Override
        public void object(String name, Document value) {
            members++;
        }

        @Override
        public void list(String name, List<? extends Document> values) {
            members++;
        }

        @Override
        public void texts(String name, List<String> values) {
            members++;
        }
    }
}
