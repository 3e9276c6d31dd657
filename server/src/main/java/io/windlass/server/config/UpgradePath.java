package io.windlass.server.config;

/** Whether data came straight from 0.3.0. Where the nodes of a cluster differ, the later constant counts. */
public enum UpgradePath {
    /** A later version began the directory. It may have joined an older cluster. */
    NONE(""),
    /** 0.3.0 ran on the data, and 0.4.0 did not. */
    STRAIGHT("# straight from 0.3.0\n"),
    /** The data is older than 0.4.0, and came another way. */
    OTHER("# not straight from 0.3.0\n");

    private final String line;

    UpgradePath(String line) {
        this.line = line;
    }

    /** The path that the text of {@link GroupCounts#FILE} records. */
    public static UpgradePath of(String text) {
        if (text.contains(OTHER.line)) {
            return OTHER;
        }
        if (text.contains(STRAIGHT.line)) {
            return STRAIGHT;
        }
        return GroupCounts.isBeforeFormat4(text) ? OTHER : NONE;
    }

    String line() {
        return line;
    }
}
