package io.windlass.server.backup;

import io.windlass.server.cli.ExitCode;

/** The reason why a backup failed or is invalid: a sentence and the exit code of the process. */
final class BackupRefusal extends Exception {
    private static final long serialVersionUID = 1L;

    /** The exit codes other than 0. */
    enum Code {
        /** The operation failed midway, for example on a full disk or an unreadable file. */
        FAILED(ExitCode.FAILED),
        /** Nothing was started, because the arguments or the directories they name are invalid. */
        REFUSED(ExitCode.USAGE),
        /** The data are damaged, or of an unknown format. */
        DAMAGED(ExitCode.UNSOUND);

        private final ExitCode exit;

        Code(ExitCode exit) {
            this.exit = exit;
        }

        ExitCode exit() {
            return exit;
        }
    }

    private final Code code;

    BackupRefusal(Code code, String sentence) {
        super(sentence);
        this.code = code;
    }

    Code code() {
        return code;
    }
}
