package io.windlass.kernel.ports;

import io.windlass.base.check.Invariant;

/**
 * The rule for names on a {@link Disk}: parts of ASCII letters, digits, {@code . _ -} between
 * slashes, none starting with a dot.
 *
 * <p>So no path leaves its data directory, and other names (those with {@code ~}) are reserved for
 * the disk's own files.
 */
public final class DiskPath {
    private DiskPath() {}

    /** Validates and returns a file path; throws {@link Invariant} if it is invalid. */
    public static String file(String path) {
        for (String part : path.split("/", -1)) {
            Invariant.hold(isName(part), "not a path on a disk: " + path);
        }
        return path;
    }

    /** Validates and returns a directory path; the empty text is the data directory itself. */
    public static String directory(String path) {
        return path.isEmpty() ? path : file(path);
    }

    public static boolean isName(String part) {
        return !part.isEmpty() && part.charAt(0) != '.' && part.chars().allMatch(DiskPath::isNameCharacter);
    }

    private static boolean isNameCharacter(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }
}
