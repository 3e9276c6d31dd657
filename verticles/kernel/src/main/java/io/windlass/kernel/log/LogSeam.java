package io.windlass.kernel.log;

/**
 * The content of a log at one index. A disk that has gone back in time uses indexes and terms again, so only equal
 * seams show that one log may continue another. Frames without a time are alike in all histories, and are passed over.
 *
 * @param term of the frame at the index
 * @param stamp the newest {@link LogFrameHeader#stamp} up to there; 0 if none is known
 * @param checksum of the events in the frame with that stamp
 */
public record LogSeam(int term, int stamp, int checksum) {
    static final LogSeam START = new LogSeam(0, 0, 0);

    LogSeam in(int laterTerm) {
        return new LogSeam(laterTerm, stamp, checksum);
    }
}
