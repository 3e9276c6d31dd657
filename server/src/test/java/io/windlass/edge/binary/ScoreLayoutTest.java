package io.windlass.edge.binary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.ScoreLayout;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.server.systems.Features;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that leaderboards read SCORES frames and write results in the protocol's layout. */
class ScoreLayoutTest {
    private static final Pattern HANDLE = Pattern.compile("\"handle\":(-?\\d+)");
    private static final int USER_LENGTH_AT = 41;
    private static final int INVALID_ID = 1_110;

    private final CalledFeature<?> leaderboards = new CalledFeature<>(Features.all().stream()
            .filter(feature -> feature.name().equals("leaderboard"))
            .findFirst()
            .orElseThrow());

    @Test
    void leaderboardsReadAndWriteWhatTheProtocolLaysOut() {
        // given
        long chess = openChess(leaderboards);
        ScoreFrame frame = new ScoreFrame(3);
        frame.addChange(1, 1, chess, "u1", 5);
        frame.addChange(1, 2, chess, "u1", -2);
        frame.addScore(1, 3, chess, "u2", 9, 4);
        // when
        Packed<?> packed = submit(leaderboards, commands(frame));
        // then
        assertScore(packed, 0, 5, 0);
        assertScore(packed, 1, 3, 0);
        assertScore(packed, 2, 9, 4);
    }

    @Test
    void aUserLengthBeyondTheFieldIsRefusedAndChangesNoScore() {
        // given
        long chess = openChess(leaderboards);
        String longest = "u".repeat(ScoreFrame.USER_BYTES_MAX);
        ScoreFrame frame = new ScoreFrame(4);
        for (int id = 1; id <= 4; id++) {
            frame.addChange(1, id, chess, longest, 5);
        }
        byte[] commands = commands(frame);
        commands[ScoreLayout.BYTES + USER_LENGTH_AT] = ScoreFrame.USER_BYTES_MAX + 1;
        commands[2 * ScoreLayout.BYTES + USER_LENGTH_AT] = (byte) 255;
        // when
        Packed<?> packed = submit(leaderboards, commands);
        // then
        assertScore(packed, 0, 5, 0);
        assertEquals(INVALID_ID, result(packed, 1).code());
        assertEquals(INVALID_ID, result(packed, 2).code());
        assertEquals(0, result(packed, 3).code());
        assertEquals(10, result(packed, 3).score());
    }

    /** Opens a leaderboard and returns its handle. */
    private static <S> long openChess(CalledFeature<S> leaderboards) {
        leaderboards.call("POST /v1/leaderboards", "id", "chess");
        PackedKind<S> kind = PackedFeature.packedOf(leaderboards.feature()).get(0);
        Answer resolved = leaderboards
                .live()
                .ask(kind.resolver().handleOf(new NoTables(), 0, "chess").question());
        Matcher handle = HANDLE.matcher(JsonText.of(resolved));
        assertEquals(true, handle.find(), () -> JsonText.of(resolved));
        return Long.parseLong(handle.group(1));
    }

    /** Returns the payload of {@code frame} and releases the frame. */
    private static byte[] commands(ScoreFrame frame) {
        byte[] bytes = ByteBufUtil.getBytes(frame.sealed(0, 0));
        frame.release();
        return Arrays.copyOfRange(bytes, FrameHeader.BYTES, bytes.length);
    }

    private static <S> Packed<S> submit(CalledFeature<S> leaderboards, byte[] commands) {
        PackedKind<S> kind = PackedFeature.packedOf(leaderboards.feature()).get(0);
        Packed<S> packed =
                kind.opener().open(new Packed.Caller(0, false), commands).orElseThrow();
        for (int i = 0; i < packed.count(); i++) {
            leaderboards.live().submit(packed, i);
        }
        leaderboards.live().commitAll();
        return packed;
    }

    private static ScoreResult result(Packed<?> packed, int index) {
        return ScoreResult.read(Unpooled.wrappedBuffer(packed.results()), index * ResultLayout.BYTES);
    }

    private static void assertScore(Packed<?> packed, int index, long score, long subScore) {
        ScoreResult result = result(packed, index);
        assertEquals(index, result.index());
        assertEquals(0, result.code());
        assertEquals(score, result.score());
        assertEquals(subScore, result.subScore());
        assertEquals(2 + index, result.sequence());
    }
}
