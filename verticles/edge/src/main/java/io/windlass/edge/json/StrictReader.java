package io.windlass.edge.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.jackson.JacksonCodec;
import io.windlass.edge.json.Lines.LinedObject;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Reads the YAML and JSON that people write, and refuses a text of which a part would be lost. It throws a {@link
 * DecodeException} that names the line and quotes no value, since that may be a secret. Any thread.
 *
 * <p>Jackson's YAML mapper does not resolve aliases, and turns values such as {@code 1.10} into other texts.
 */
public final class StrictReader {
    private static final int DEPTH_MAX = 50;
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Set<Tag> TYPED = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String text;
    private final boolean hasLines;
    private final boolean isStrict;

    /** Bounds the size of the tree, which aliases could multiply. */
    private int charsLeft = 4 << 20;

    /** A text without quotes that YAML takes for a number or a boolean. */
    private static final class BareWord extends TextNode {
        private static final long serialVersionUID = 1;

        BareWord(String word) {
            super(word);
        }
    }

    private StrictReader(String text, boolean isStrict) {
        this.isStrict = isStrict;
        this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
        this.hasLines = text.stripTrailing().contains("\n");
    }

    /** Parses YAML or JSON. The scalars of YAML stay texts as they are written, except null and plain integers. */
    public static JsonNode read(String text) {
        return read(new StrictReader(text, true));
    }

    /** The same for a text that a program writes: a repeated field has its last value, and tags are ignored. */
    public static JsonNode readLeniently(String text) {
        return read(new StrictReader(text, false));
    }

    private static JsonNode read(StrictReader reader) {
        try {
            // YAML refuses JSON that is indented with tabs.
            JsonNode json = reader.wholeJson();
            return json.isContainerNode() ? json : reader.wholeYaml(0);
        } catch (IOException notJson) {
            return reader.wholeYaml(line(notJson));
        }
    }

    /** Parses JSON alone. */
    public static JsonNode json(String text) {
        try {
            return new StrictReader(text, true).wholeJson();
        } catch (IOException malformed) {
            throw notJson(line(malformed));
        }
    }

    /** Parses JSON, which may have comments, into the types of Vert.x. Its errors may quote a value. */
    public static Object decode(String text) {
        JsonParser parser = JacksonCodec.createParser(text).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
        return JacksonCodec.fromParser(parser, Object.class);
    }

    /** A scalar as YAML 1.1 means it: without quotes, {@code off} is false and {@code 1_000} is 1000. */
    public static String meaning(JsonNode scalar) {
        try {
            return (scalar instanceof BareWord ? new YAMLMapper().readTree(scalar.asText()) : scalar).asText();
        } catch (JsonProcessingException noNumber) {
            return scalar.asText();
        }
    }

    private JsonNode wholeJson() throws IOException {
        try (JsonParser parser = JSON.createParser(text)) {
            JsonNode root = parser.nextToken() == null ? JSON.missingNode() : value(parser);
            if (isStrict && parser.nextToken() != null) {
                throw new JsonParseException(parser, "text follows the value");
            }
            return root;
        }
    }

    private JsonNode value(JsonParser parser) throws IOException {
        if (parser.isExpectedStartObjectToken()) {
            LinedObject object = new LinedObject();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                int line = parser.currentTokenLocation().getLineNr();
                parser.nextToken();
                add(object, name, value(parser), line);
            }
            return object;
        }
        if (parser.isExpectedStartArrayToken()) {
            ArrayNode array = JSON.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(value(parser));
            }
            return array;
        }
        return parser.hasToken(JsonToken.VALUE_STRING) ? TextNode.valueOf(parser.getText()) : JSON.readTree(parser);
    }

    /** If the text is malformed, the parser that came further names the fault; JSON came to {@code jsonLine}. */
    private JsonNode wholeYaml(int jsonLine) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        try {
            JsonNode root = JSON.missingNode();
            for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
                if (!isNull(document)) {
                    check(root.isMissingNode(), document, "begins a second document");
                    root = tree(document, 0);
                }
            }
            return root;
        } catch (MarkedYAMLException malformed) {
            int line = malformed.getProblemMark().getLine() + 1;
            Mark start = Objects.requireNonNullElse(malformed.getContextMark(), malformed.getProblemMark());
            // A password that begins with an asterisk looks like an alias.
            String problem = malformed.getProblem().replaceFirst("(undefined (alias|tag)).*", "$1");
            throw jsonLine > line
                    ? notJson(jsonLine)
                    : refused("%s, from line %d, column %d to line %d"
                            .formatted(problem, start.getLine() + 1, start.getColumn() + 1, line));
        } catch (ReaderException unprintable) {
            long line = text.substring(0, text.indexOf(unprintable.getCodePoint()) + 1)
                    .lines()
                    .count();
            throw refused("line " + line + " has a control character: save the file as plain UTF-8");
        } catch (YAMLException tooLarge) {
            throw refused(tooLarge.getMessage());
        }
    }

    private JsonNode tree(Node node, int depth) {
        Tag tag = node.getTag();
        charsLeft -= node instanceof ScalarNode scalar ? 4 + scalar.getValue().length() : 4;
        check(charsLeft >= 0 && depth <= DEPTH_MAX, node, "is too large once its aliases are resolved");
        check(
                !isStrict || (tag.startsWith(Tag.PREFIX) && !tag.equals(Tag.BINARY)),
                node,
                "has a tag: quote a text that begins with !");
        if (node instanceof MappingNode mapping) {
            return object(mapping, depth + 1);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = JSON.createArrayNode();
            sequence.getValue().forEach(item -> array.add(tree(item, depth + 1)));
            return array;
        }
        String value = ((ScalarNode) node).getValue();
        check(!isStrict || !value.contains("\uFFFD"), node, "has a broken character: save the file as UTF-8");
        if (tag.equals(Tag.INT) && NUMBER.matcher(value).matches()) {
            return LongNode.valueOf(Long.parseLong(value));
        }
        if (isNull(node)) {
            return JSON.nullNode();
        }
        return TYPED.contains(tag) ? new BareWord(value) : TextNode.valueOf(value);
    }

    /** An object's own members override those that it merges. */
    private JsonNode object(MappingNode mapping, int depth) {
        LinedObject own = new LinedObject();
        LinedObject merged = new LinedObject();
        for (NodeTuple member : mapping.getValue()) {
            Node key = member.getKeyNode();
            JsonNode name = tree(key, depth);
            JsonNode value = tree(member.getValueNode(), depth);
            check(name.isValueNode(), key, "has a name that is no text: quote a text that begins with { or [");
            boolean isBare = mapping.getFlowStyle() == FlowStyle.FLOW && ((ScalarNode) key).isPlain() && value.isNull();
            check(!isStrict || !isBare || !name.asText().contains(":"), key, "lacks a space after a colon");
            if (key.getTag().equals(Tag.MERGE)) {
                union(key, value).forEach((other, inherited) -> add(merged, other, inherited, line(key)));
            } else {
                add(own, name.asText(), value, line(key));
            }
        }
        merged.lines.putAll(own.lines);
        return merged.setAll(own);
    }

    /** In a list of merged objects the earlier one wins: https://yaml.org/type/merge.html */
    private static Map<String, JsonNode> union(Node key, JsonNode value) {
        Map<String, JsonNode> members = new LinkedHashMap<>();
        for (JsonNode object : value.isArray() ? value : List.of(value)) {
            check(object.isObject(), key, "merges something other than an object");
            object.properties().forEach(one -> members.putIfAbsent(one.getKey(), one.getValue()));
        }
        return members;
    }

    private void add(LinedObject object, String name, JsonNode value, int line) {
        if (object.replace(name, value) != null && isStrict) {
            throw refused("line " + line + " repeats the field " + name);
        }
        if (hasLines) {
            object.lines.put(name, line);
        }
    }

    private static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    private static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    private static int line(IOException malformed) {
        return malformed instanceof JsonParseException syntax
                ? syntax.getLocation().getLineNr()
                : 1;
    }

    private static void check(boolean isSound, Node node, String fault) {
        if (!isSound) {
            throw refused("line " + line(node) + " " + fault);
        }
    }

    private static DecodeException notJson(int line) {
        return new DecodeException("the text is not JSON from line " + line + " on");
    }

    private static DecodeException refused(String why) {
        return new DecodeException("the text is not valid YAML or JSON: " + why);
    }
}
