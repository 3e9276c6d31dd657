package io.windlass.edge.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Frames come out as they went in, however their bytes are cut; damaged ones do not. */
class FrameReaderTest implements FrameReader.Receiver {
    private static final int PAYLOAD_BYTES_MAX = 300;

    private final List<String> read = new ArrayList<>();
    private static final String OLD_HELLO = "574c504e0100010063" + "02006e61" + "010062" + "0100";

    private final List<String> breaches = new ArrayList<>();

    @Test
    void theLayoutIsThatOfVersionOne() {
        byte[] payload = {1, 2, 3};
        assertEquals(
                "030000000508070605040302012b596b84",
                HexFormat.of().formatHex(frame(FrameKind.MESSAGE, payload).head()));
        assertEquals(
                OLD_HELLO + "02003761", HexFormat.of().formatHex(new PeerHello(1, "c", "na", "b", 1, "7a").write()));
    }

    @Test
    void aHelloOfAnOlderBuildSaysNothingOfItsData() {
        assertEquals(
                Optional.of(new PeerHello(1, "c", "na", "b", 1, "")),
                PeerHello.read(HexFormat.of().parseHex(OLD_HELLO)));
    }

    @Seeds(300)
    void framesAreReadHoweverTheyAreCut(long seed) {
        Random random = new Random(seed);
        List<String> sent = new ArrayList<>();
        feed(bytes(random, sent), random);
        assertEquals(sent, read);
        assertEquals(List.of(), breaches);
    }

    @Seeds(1000)
    void aFlippedBitEndsItAfterTheFramesBefore(long seed) {
        Random random = new Random(seed);
        List<String> sent = new ArrayList<>();
        byte[] bytes = bytes(random, sent);
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        feed(bytes, random);
        // A longer length may wait for bytes that never come.
        assertTrue(breaches.size() <= 1 && read.size() < sent.size());
        assertEquals(sent.subList(0, read.size()), read);
    }

    @Override
    public void frame(FrameKind kind, long number, byte[] payload) {
        read.add(kind + " " + number + " " + HexFormat.of().formatHex(payload));
    }

    @Override
    public void broken(String why) {
        breaches.add(why);
    }

    private void feed(byte[] bytes, Random random) {
        FrameReader reader = new FrameReader(PAYLOAD_BYTES_MAX, this);
        int at = 0;
        while (at < bytes.length) {
            int count = Math.min(bytes.length - at, 1 + random.nextInt(200));
            reader.feed(Unpooled.wrappedBuffer(bytes, at, count));
            at += count;
        }
    }

    private static byte[] bytes(Random random, List<String> sent) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < 10; i++) {
            byte[] payload = new byte[random.nextInt(PAYLOAD_BYTES_MAX + 1)];
            random.nextBytes(payload);
            FrameKind kind =
                    FrameKind.of(random.nextInt(FrameKind.values().length)).orElseThrow();
            bytes.writeBytes(frame(kind, payload).head());
            bytes.writeBytes(payload);
            sent.add(kind + " " + 0x0102030405060708L + " " + HexFormat.of().formatHex(payload));
        }
        return bytes.toByteArray();
    }

    private static Frame frame(FrameKind kind, byte[] payload) {
        return Frame.of(kind, 0x0102030405060708L, payload);
    }
}
