package io.windlass.kernel.packed;

import static io.windlass.base.wire.LittleEndian.u16;
import static io.windlass.base.wire.LittleEndian.u32;
import static io.windlass.base.wire.LittleEndian.u64;

import io.windlass.base.layout.ResultLayout;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The results of packed commands; see {@link ResultLayout}. The code 0 means success.
 *
 * <p>Each result is written by the partition that decides its command.
 */
public final class PackedResults {

    /** The code of {@link Malformed#COMMAND_TOO_LARGE}. */
    public static final int COMMAND_TOO_LARGE = 28;

    /** The code of {@link Malformed#POSITION_EXPIRED}. */
    public static final int POSITION_EXPIRED = 30;

    private final byte[] bytes;

    /** While it is false, a search for commands to send again need not read the results. */
    private boolean mayHaveFailed;

    /** Allocates {@code count} results. */
    public PackedResults(int count) {
        this.bytes = new byte[count * ResultLayout.BYTES];
    }

    /** The concatenated results. */
    public byte[] bytes() {
        return bytes;
    }

    /** Records a command's success at {@code moment}. */
    public void done(int index, int flags, Moment moment, long first, long second) {
        byte[] all = bytes;
        int at = index * ResultLayout.BYTES;
        u32(all, at, index);
        u16(all, at + ResultLayout.CODE_AT, 0);
        u16(all, at + ResultLayout.FLAGS_AT, flags);
        u64(all, at + ResultLayout.FIRST_AT, first);
        u64(all, at + ResultLayout.SECOND_AT, second);
        stands(index, moment);
    }

    /** Records a command's failure, clearing any earlier outcome that did not commit. */
    public void refused(int index, int code, int flags) {
        mayHaveFailed = true;
        int at = index * ResultLayout.BYTES;
        u32(bytes, at, index);
        u16(bytes, at + ResultLayout.CODE_AT, code);
        u16(bytes, at + ResultLayout.FLAGS_AT, flags);
        u64(bytes, at + ResultLayout.SEQUENCE_AT, 0);
        u64(bytes, at + ResultLayout.TIME_AT, 0);
        u64(bytes, at + ResultLayout.FIRST_AT, 0);
        u64(bytes, at + ResultLayout.SECOND_AT, 0);
        u32(bytes, at + ResultLayout.PARTITION_AT, 0);
    }

    /**
     * The result code of an unsuccessful answer.
     *
     * @param malformed maps a feature-specific {@link Malformed} code to its number
     */
    public static int code(Answer answer, ToIntFunction<String> malformed) {
        if (answer instanceof Rejected rejected) {
            return rejected.rejection().number();
        }
        if (answer instanceof Unavailable unavailable) {
            return unavailable.reason().number();
        }
        String code = ((Malformed) answer).code();
        return switch (code) {
            case Malformed.COMMAND_TOO_LARGE -> COMMAND_TOO_LARGE;
            case Malformed.POSITION_EXPIRED -> POSITION_EXPIRED;
            default -> malformed.applyAsInt(code);
        };
    }

    /** Records the position and time of a command's event. */
    public void stands(int index, Moment moment) {
        int at = index * ResultLayout.BYTES;
        u64(bytes, at + ResultLayout.SEQUENCE_AT, moment.sequence());
        u64(bytes, at + ResultLayout.TIME_AT, moment.timeNanos());
        u32(bytes, at + ResultLayout.PARTITION_AT, moment.partition());
    }

    /** Copies the consecutive results in {@code others} to {@code indexes}. */
    public void take(int[] indexes, byte[] others) {
        mayHaveFailed = true;
        for (int i = 0; i < indexes.length; i++) {
            int at = indexes[i] * ResultLayout.BYTES;
            System.arraycopy(others, i * ResultLayout.BYTES, bytes, at, ResultLayout.BYTES);
            u32(bytes, at, indexes[i]);
        }
    }

    /** See {@link PackedCommands#unavailable}. */
    public Optional<Unavailable.Reason> unavailable(int index) {
        int code = mayHaveFailed ? u16(bytes, index * ResultLayout.BYTES + ResultLayout.CODE_AT) : 0;
        return code == 0 ? Optional.empty() : Unavailable.Reason.of(code);
    }
}
