package io.windlass.server.cli;

import java.io.IOException;

/** The end of a verb with a chosen exit code; the message becomes its last line. */
public final class VerbFailure extends IOException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    public VerbFailure(ExitCode code, String sentence) {
        super(sentence);
        this.code = code;
    }

    public ExitCode code() {
        return code;
    }
}
