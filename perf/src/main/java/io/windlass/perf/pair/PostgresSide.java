package io.windlass.perf.pair;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A PostgreSQL, by simple queries of its protocol (version 3.0). */
final class PostgresSide extends Side {
    private static final int VERSION = 3 << 16;
    private static final String WHO = "user\0postgres\0database\0postgres\0\0";

    PostgresSide(int port) {
        super(port);
    }

    @Override
    void greet(OutputStream out, DataInputStream in) throws IOException {
        byte[] who = WHO.getBytes(StandardCharsets.US_ASCII);
        int length = 2 * Integer.BYTES + who.length;
        out.write(ByteBuffer.allocate(length)
                .putInt(length)
                .putInt(VERSION)
                .put(who)
                .array());
        if (!read(in)) {
            throw new IOException("PostgreSQL is not ready");
        }
    }

    @Override
    byte[] bytes(String command) {
        byte[] text = (command + "\0").getBytes(StandardCharsets.US_ASCII);
        int length = Integer.BYTES + text.length;
        return ByteBuffer.allocate(1 + length)
                .put((byte) 'Q')
                .putInt(length)
                .put(text)
                .array();
    }

    /** Reads up to the message that says that the next query may come. */
    @Override
    boolean read(DataInputStream in) throws IOException {
        boolean isGood = true;
        byte type = 0;
        while (type != 'Z') {
            type = in.readByte();
            in.skipNBytes(in.readInt() - Integer.BYTES);
            isGood &= type != 'E';
        }
        return isGood;
    }
}
