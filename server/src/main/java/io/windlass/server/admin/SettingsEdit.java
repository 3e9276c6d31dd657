package io.windlass.server.admin;

import io.vertx.core.json.Json;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Changes values in the text of a settings file, and keeps its comments. */
final class SettingsEdit {
    private final String original;
    private final StringBuilder text;

    /** The new values that the text lacks so far, by key. */
    private final Map<String, String> pending = new TreeMap<>();

    private SettingsEdit(String original) {
        this.original = original;
        this.text = new StringBuilder(original);
    }

    /**
     * The text of a file with other values. If its layout admits no edit, as with braces around everything, the old
     * text becomes a comment above them.
     *
     * @param wanted the result of {@link SettingsReader#yaml}
     */
    static String of(Path file, String wanted) throws IOException {
        String original = Files.readString(file);
        String edited = new SettingsEdit(original).change(new Yaml().load(values(file)), new Yaml().load(wanted));
        return readsAs(edited, wanted, file.getParent()) ? edited : commented(original) + "\n" + wanted;
    }

    private static boolean readsAs(String edited, String wanted, Path directory) throws IOException {
        Path draft = Files.createTempFile(directory, ".", "");
        try {
            return values(Files.writeString(draft, edited)).equals(wanted);
        } catch (SettingsException malformed) {
            return false;
        } finally {
            Files.delete(draft);
        }
    }

    private static String values(Path file) throws IOException {
        return new SettingsReader().file(file).yaml();
    }

    private String change(Map<String, String> before, Map<String, String> after) {
        for (String key : before.keySet()) {
            Setting.ofKey(key).ifPresent(setting -> pending.put(key, setting.defaultValue()));
        }
        pending.putAll(after);
        before.forEach(pending::remove);
        for (Node document : new Yaml().composeAll(new StringReader(original))) {
            visit("", document);
        }
        pending.forEach((key, value) -> text.append("\n" + key + ": " + Json.encode(value)));
        return text.toString().stripTrailing() + "\n";
    }

    /** Goes from the end to the start, so that the positions of earlier values stay valid. */
    private void visit(String prefix, Node node) {
        List<NodeTuple> entries = node instanceof MappingNode block ? block.getValue() : List.of();
        for (int i = entries.size() - 1; i >= 0; i--) {
            Node value = entries.get(i).getValueNode();
            if (entries.get(i).getKeyNode() instanceof ScalarNode name && value.getAnchor() == null) {
                String key = prefix + name.getValue();
                if (pending.containsKey(key)) {
                    replace(end(name), end(value), pending.remove(key));
                } else {
                    visit(key + ".", value);
                }
            }
        }
    }

    /** An old value of several lines may have comments inside, so it stays as a comment. */
    private void replace(int start, int end, String value) {
        String old = original.substring(start, end);
        // A block ends where the next key begins, behind its indentation.
        String indentation = old.replaceFirst("(?s).*\n( *).*", "$1");
        String rest = old.contains("\n") ? " " + commented("was" + old) + "\n" + indentation : "";
        text.replace(start, end, ": " + Json.encode(value) + rest);
    }

    private int end(Node node) {
        return original.offsetByCodePoints(0, node.getEndMark().getIndex());
    }

    private static String commented(String lines) {
        return lines.stripTrailing().replaceAll("(?m)^", "# ");
    }
}
