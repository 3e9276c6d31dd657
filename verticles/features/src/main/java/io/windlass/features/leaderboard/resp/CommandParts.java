package io.windlass.features.leaderboard.resp;

import java.util.ArrayList;
import java.util.List;

/** Splits commands with many arguments, so that the event of each part fits into a frame. */
final class CommandParts {
    /**
     * Members per part. With the longest names, the event of a part takes a third of a mebibyte.
     */
    private static final int MEMBERS_MAX = 1_000;

    /** The bytes of arguments at which a part ends. An event may take twice as many. */
    private static final int BYTES_MAX = 288 << 10;

    private CommandParts() {}

    /** Returns one part per argument. */
    static List<List<String>> ofKeys(List<String> arguments) {
        return arguments.size() < 2
                ? List.of(arguments)
                : arguments.stream().map(List::of).toList();
    }

    /**
     * Splits the members into parts, each of which repeats the leading arguments.
     *
     * @param before the number of arguments before the first member
     * @param words the number of arguments per member
     */
    static List<List<String>> ofMembers(List<String> arguments, int before, int words) {
        if (arguments.size() - before <= words) {
            return List.of(arguments);
        }
        List<List<String>> parts = new ArrayList<>();
        for (int next = before; next < arguments.size(); ) {
            List<String> part = new ArrayList<>(arguments.subList(0, before));
            int end = Math.min(next + MEMBERS_MAX * words, arguments.size());
            for (int bytes = 0; next < end && (bytes < BYTES_MAX || (next - before) % words != 0); next++) {
                part.add(arguments.get(next));
                bytes += arguments.get(next).length();
            }
            parts.add(part);
        }
        return parts;
    }
}
