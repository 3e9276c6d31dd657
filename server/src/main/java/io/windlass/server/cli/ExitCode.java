package io.windlass.server.cli;

/** The exit codes of all verbs. */
public enum ExitCode {
    /** The work is done. */
    DONE(0),
    /** The work failed, for example on a full disk or because the node refused it. */
    FAILED(1),
    /** Nothing was begun, because an argument or a setting is wrong. */
    USAGE(2),
    /** A check found a fault: damage, a difference, or a node that is not ready. */
    UNSOUND(3);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
