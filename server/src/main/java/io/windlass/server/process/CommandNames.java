package io.windlass.server.process;

/** The names of the commands in messages, which differ between a clone and an installed node. */
public final class CommandNames {
    /** Set by {@code bin/windlass}. */
    private static final boolean IS_INSTALLED = Boolean.getBoolean("windlass.installed");

    private CommandNames() {}

    /** Turns {@code scripts/import} in a text into {@code windlass import} on an installed node. */
    public static String in(String text) {
        return IS_INSTALLED
                ? text.replace("scripts/run", "windlass").replace("scripts/", "windlass ")
                : text;
    }
}
