package io.windlass.metrics.alerting;

import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maps the JSON of rule groups to entries. A group that is longer than an entry takes several:
 *
 * <pre>
 *   file/group      the first piece, and a backslash if another one follows
 *   file#1/group    the second piece, likewise
 * </pre>
 *
 * <p>No file name has a {@code #}, and no JSON object ends with a backslash. All pieces of a group
 * change in one command, so a reader never sees a mix of two versions.
 */
final class StoredRules {

    /** The longest group. Its pieces fit one command. */
    static final int GROUP_CHARS_MAX = 300_000;

    private static final int NAME_CHARS_MAX = 200;
    private static final String CONTINUED = "\\";

    private StoredRules() {}

    /** Joins the pieces among {@code entries} to the texts of groups, by {@link RuleGroup#key}. */
    static Map<String, String> groups(Map<String, String> entries) {
        Map<String, String> groups = new TreeMap<>();
        for (String key : entries.keySet()) {
            if (!key.equals(groupKey(key))) {
                continue;
            }
            StringBuilder text = new StringBuilder();
            String piece = entries.get(key);
            for (int next = 1; piece.endsWith(CONTINUED); next++) {
                text.append(piece, 0, piece.length() - 1);
                piece = entries.getOrDefault(name(key, next), "");
            }
            groups.put(key, text.append(piece).toString());
        }
        return groups;
    }

    /**
     * The commands that replace the groups of {@code file} among {@code entries}.
     *
     * @param groups the new texts by {@link RuleGroup#key}; none to remove the file
     * @throws AlertingException if a group or its name is too long
     */
    static List<List<Change>> replace(Map<String, String> entries, String file, Map<String, String> groups) {
        Map<String, Map<String, Change>> byGroup = new LinkedHashMap<>();
        for (String name : entries.keySet()) {
            if (AlertState.file(groupKey(name)).equals(file)) {
                byGroup.computeIfAbsent(groupKey(name), first -> new TreeMap<>())
                        .put(name, new Change(Kind.RULES, name, ""));
            }
        }
        groups.forEach((key, text) -> split(key, text, byGroup.computeIfAbsent(key, first -> new TreeMap<>())));
        List<List<Change>> commands = new ArrayList<>();
        for (Map<String, Change> group : byGroup.values()) {
            if (commands.isEmpty() || commands.get(commands.size() - 1).size() + group.size() > Entries.AT_ONCE) {
                commands.add(new ArrayList<>());
            }
            commands.get(commands.size() - 1).addAll(group.values());
        }
        return commands;
    }

    private static void split(String key, String text, Map<String, Change> into) {
        if (text.length() > GROUP_CHARS_MAX) {
            throw AlertingException.invalid(
                    "group " + key + " has more than " + GROUP_CHARS_MAX + " characters: split it");
        }
        int from = 0;
        for (int index = 0; from < text.length(); index++) {
            boolean isLast = text.length() - from <= Entry.TEXT_CHARS_MAX;
            int to = isLast ? text.length() : from + Entry.TEXT_CHARS_MAX - 1;
            // Half of a surrogate pair cannot be stored as UTF-8.
            to -= Character.isHighSurrogate(text.charAt(to - 1)) ? 1 : 0;
            String name = name(key, index);
            if (name.length() > NAME_CHARS_MAX) {
                throw AlertingException.invalid("the names of a file and a group are too long");
            }
            String piece = text.substring(from, to) + (isLast ? "" : CONTINUED);
            into.put(name, new Change(Kind.RULES, name, piece));
            from = to;
        }
    }

    private static String name(String key, int index) {
        String file = AlertState.file(key);
        return index == 0 ? key : file + "#" + index + key.substring(file.length());
    }

    private static String groupKey(String name) {
        String file = AlertState.file(name);
        int mark = file.indexOf('#');
        return mark < 0 ? name : file.substring(0, mark) + name.substring(file.length());
    }
}
