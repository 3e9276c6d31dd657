package io.windlass.server.imports.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.json.DecodeException;
import io.windlass.edge.json.StrictReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A file of Prometheus or Alertmanager. The paths in it start at its directory.
 *
 * @param tree may be edited
 */
record ConfigFile(Path path, ObjectNode tree) {
    private static final Pattern SECRET_FILE =
            Pattern.compile("(ca|cert|key|url|username|credentials|bearer_token|(routing|service)_key"
                    + "|\\w*(password|secret|api_url|bot_token|chat_id))_file");

    /** A file without any of these, such as a rule file, would remove all scrape jobs. */
    private static final List<String> SECTIONS =
            List.of("global", "scrape_configs", "scrape_config_files", "rule_files", "route");

    /** Members whose keys are the user's own words. */
    private static final Set<String> FREE =
            Set.of("labels", "params", "endpoint_params", "details", "payload", "headers", "http_headers");

    static ConfigFile read(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            throw new IOException("there is no file " + path);
        }
        if (parse(path.toString(), Files.readString(path)) instanceof ObjectNode tree
                && SECTIONS.stream().anyMatch(tree::has)) {
            return new ConfigFile(path, tree);
        }
        throw new IOException(path + " is no configuration of Prometheus or Alertmanager");
    }

    /** Parses a text; {@code name} stands in front of an error. */
    static JsonNode parse(String name, String text) throws IOException {
        try {
            return StrictReader.read(text);
        } catch (DecodeException malformed) {
            throw new IOException(name + ": " + malformed.getMessage(), malformed);
        }
    }

    boolean isOfAlertmanager() {
        return tree.has("route") || tree.has("receivers");
    }

    private Path resolve(String other) {
        return path.toAbsolutePath().resolveSibling(other).normalize();
    }

    /** The files that the patterns of a member match. */
    List<Path> files(String member, Consumer<String> warnings) throws IOException {
        if (tree.hasNonNull(member) && !tree.get(member).isArray()) {
            throw new IOException(path + ": " + member + " has to be a list");
        }
        Set<Path> all = new TreeSet<>();
        for (JsonNode pattern : tree.path(member)) {
            Path whole = resolve(pattern.asText());
            List<Path> found = List.of(whole.getRoot());
            for (Path name : whole) {
                found = children(found, name.toString());
            }
            if (found.stream().noneMatch(Files::isRegularFile)) {
                warnings.accept(member + ": no file matches " + pattern.asText());
            }
            found.stream().filter(Files::isRegularFile).forEach(all::add);
        }
        return List.copyOf(all);
    }

    private List<Path> children(List<Path> directories, String name) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path directory : directories) {
            if (!name.matches(".*[*?\\[].*")) {
                found.add(directory.resolve(name));
            } else if (Files.isDirectory(directory)) {
                try (DirectoryStream<Path> matches = Files.newDirectoryStream(directory, name.replace("[^", "[!"))) {
                    matches.forEach(found::add);
                } catch (PatternSyntaxException malformed) {
                    throw new IOException(path + ": the pattern " + name + " is malformed");
                }
            }
        }
        return found;
    }

    /**
     * Puts the texts of secret files in the place of their paths below a member, so that no node
     * needs the files. Files of targets change, so they only get absolute paths.
     */
    void inline(String member, Consumer<String> warnings) {
        inline(tree.path(member), warnings);
    }

    private void inline(JsonNode node, Consumer<String> warnings) {
        if (!(node instanceof ObjectNode object)) {
            node.forEach(item -> inline(item, warnings));
            return;
        }
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        for (String name : names) {
            JsonNode value = object.get(name);
            if (SECRET_FILE.matcher(name).matches() && !value.asText("").isEmpty()) {
                secret(object, name, warnings);
            } else if (name.equals("files") && value instanceof ArrayNode files) {
                for (int i = 0; i < files.size(); i++) {
                    files.set(i, resolve(files.get(i).asText()).toString());
                    warnings.accept("each node reads " + files.get(i).asText() + " itself");
                }
            } else if (!FREE.contains(name)) {
                inline(value, warnings);
            } else if (name.equals("http_headers")) {
                value.forEach(header -> inline(header, warnings));
            }
        }
    }

    private void secret(ObjectNode owner, String name, Consumer<String> warnings) {
        Path file = resolve(owner.get(name).asText());
        String plain = name.substring(0, name.length() - "_file".length());
        owner.put(name, file.toString());
        try {
            if (!owner.has(plain)) {
                owner.put(plain, Files.readString(file).strip()).remove(name);
            }
        } catch (IOException unreadable) {
            warnings.accept(file + " cannot be read here, so each node reads it itself");
        }
    }
}
