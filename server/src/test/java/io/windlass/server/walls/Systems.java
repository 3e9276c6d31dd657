package io.windlass.server.walls;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells which system a name belongs to. */
final class Systems {
    private static final Pattern ROOT = Pattern.compile("(features\\.[a-z]+|metrics)\\b");

    private Systems() {}

    /**
     * The root package of the system, such as {@code features.wallet}, for a name below {@code
     * io.windlass}; empty outside the systems.
     */
    static String of(String name) {
        Matcher root = ROOT.matcher(name);
        return root.lookingAt() ? root.group() : "";
    }

    /** The same for a source file. */
    static String of(Source source) {
        String name = source.path().toString().replace('/', '.');
        return of(name.substring(name.indexOf(Code.ROOT + ".") + Code.ROOT.length() + 1));
    }
}
