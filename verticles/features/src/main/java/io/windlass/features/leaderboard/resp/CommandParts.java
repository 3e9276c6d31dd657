package io.windlass.features.leaderboard.resp;

import java.util.ArrayList;
import java.util.List;

/** Splits commands with many arguments, so that the event of each part fits into a frame. */
final class CommandParts {
    /**
     * Members per part. With the longest names, the event of a part takes a third of a mebibyte.
     */
    private static final int MEMBERS_MAX = 1_000;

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
        int length = MEMBERS_MAX * words;
        if (arguments.size() - before <= length) {
            return List.of(arguments);
        }
        List<List<String>> parts = new ArrayList<>();
        for (int from = before; from < arguments.size(); from += length) {
            List<String> part = new ArrayList<>(arguments.subList(0, before));
            part.addAll(arguments.subList(from, Math.min(from + length, arguments.size())));
            parts.add(part);
        }
        return parts;
    }
}
