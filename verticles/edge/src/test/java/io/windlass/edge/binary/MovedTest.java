package io.windlass.edge.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.netty.buffer.Unpooled;
import io.windlass.base.client.BinaryClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients learn which node leads. */
class MovedTest {
    private static final long MOVED = 1L << BinaryClient.MOVED;

    private final AtomicReference<Optional<Moved>> leaders = new AtomicReference<>(Optional.empty());
    private final BinaryFixture server = BinaryFixture.with(leaders::get);

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aClientThatAsksForItHearsOfEachLeaderOnce() throws IOException {
        try (BinaryClient client = server.connect()) {
            // given
            long features = client.hello(server.writer.text(), MOVED).payload().getLong(0);
            assertNotEquals(0, features & MOVED);
            for (int epoch = 1; epoch < 4; epoch++) {
                // when
                Moved news = new Moved(epoch, List.of(new Moved.Place(0, 4_095, epoch, "a")));
                leaders.set(Optional.of(news));
                // then
                BinaryClient.Frame frame = client.next().expect(BinaryClient.MOVED);
                assertEquals(Optional.of(news), Moved.read(Unpooled.wrappedBuffer(frame.payload())));
            }
        }
    }

    @Test
    void othersHearNothingOfIt() throws IOException {
        leaders.set(Optional.of(new Moved(1, List.of(new Moved.Place(0, 4_095, 1, "a")))));
        try (BinaryClient told = server.connect();
                BinaryClient client = server.greeted()) {
            told.hello(server.writer.text(), MOVED);
            told.next().expect(BinaryClient.MOVED);
            client.resolve("abc").expect(BinaryClient.RESOLVE_REPLY);
        }
    }
}
