package io.windlass.features.queue.batch;

import io.windlass.kernel.answer.Malformed;

/** The records of a batch cannot be read. */
public final class BatchException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The code of a batch whose checksum, header or compression is damaged. */
    public static final String UNSOUND = "unsound-batch";

    private final String code;

    private BatchException(String code, String message, Throwable cause) {
        super(message, cause, false, false);
        this.code = code;
    }

    static BatchException undecodable(Throwable cause) {
        return new BatchException(UNSOUND, "the records cannot be decompressed", cause);
    }

    static BatchException invalid(String what) {
        return new BatchException("invalid-record", what, null);
    }

    static BatchException tooLarge(String what, int bytesMax) {
        return new BatchException(
                Malformed.COMMAND_TOO_LARGE, what + " may have " + bytesMax + " bytes once decompressed", null);
    }

    /** Whether the records may be sound, and only exceed a limit. */
    public boolean isTooLarge() {
        return code.equals(Malformed.COMMAND_TOO_LARGE);
    }

    /** The answer to the producer. */
    public Malformed refusal() {
        return new Malformed(code, "", getMessage());
    }
}
