package io.windlass.metrics.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the configuration files of Prometheus: YAML or JSON. Jackson's YAML mapper does not resolve
 * aliases, and it turns label values such as {@code 1.10} into other texts.
 */
public final class Yaml {
    private static final int DEPTH_MAX = 50;
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d{0,17}");

    private static final ObjectReader STRICT = Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    /** Bounds the size of the tree, which aliases could multiply. */
    private int charsLeft = 4 << 20;

    private final boolean isStrict;

    private Yaml(boolean isStrict) {
        this.isStrict = isStrict;
    }

    /**
     * Parses {@code text}, which may begin with a byte order mark.
     *
     * @throws AlertingException if it is malformed
     */
    public static JsonNode read(String text) {
        return new Yaml(false).parse(text);
    }

    /** The same, but a member that comes twice is refused instead of overwritten. */
    public static JsonNode readStrictly(String text) {
        return new Yaml(true).parse(text);
    }

    private JsonNode parse(String text) {
        String plain = text.startsWith("\uFEFF") ? text.substring(1) : text;
        try {
            // YAML refuses JSON that is indented with tabs.
            JsonNode json = (isStrict ? STRICT : Json.MAPPER.reader()).readTree(plain);
            return json.isContainerNode() ? json : readYaml(plain);
        } catch (JsonProcessingException notJson) {
            return readYaml(plain);
        }
    }

    private JsonNode readYaml(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        try {
            Node root = new org.yaml.snakeyaml.Yaml(options).compose(new StringReader(text));
            return root == null ? Json.MAPPER.missingNode() : tree(root, 0);
        } catch (MarkedYAMLException malformed) {
            // Its message quotes the line, which may hold a secret.
            var place = malformed.getContextMark() == null ? malformed.getProblemMark() : malformed.getContextMark();
            throw AlertingException.invalid("the text is not valid YAML or JSON: %s, from line %d, column %d on"
                    .formatted(malformed.getProblem(), place.getLine() + 1, place.getColumn() + 1));
        } catch (YAMLException malformed) {
            throw AlertingException.invalid("the text is not valid YAML or JSON: "
                    + malformed.getMessage().replaceAll("\\s+", " ").strip());
        }
    }

    private JsonNode tree(Node node, int depth) {
        charsLeft -= node instanceof ScalarNode scalar ? 4 + scalar.getValue().length() : 4;
        if (charsLeft < 0 || depth > DEPTH_MAX) {
            throw new YAMLException("it is too large once its aliases are resolved");
        }
        if (node instanceof MappingNode mapping) {
            return object(mapping, depth);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode array = Json.MAPPER.createArrayNode();
            sequence.getValue().forEach(item -> array.add(tree(item, depth + 1)));
            return array;
        }
        String value = ((ScalarNode) node).getValue();
        if (node.getTag().equals(Tag.INT) && NUMBER.matcher(value).matches()) {
            return Json.MAPPER.getNodeFactory().numberNode(Long.parseLong(value));
        }
        return node.getTag().equals(Tag.NULL)
                ? Json.MAPPER.nullNode()
                : Json.MAPPER.getNodeFactory().textNode(value);
    }

    private ObjectNode object(MappingNode mapping, int depth) {
        ObjectNode object = Json.MAPPER.createObjectNode();
        Set<String> names = new HashSet<>();
        for (NodeTuple member : mapping.getValue()) {
            JsonNode value = tree(member.getValueNode(), depth + 1);
            if (!member.getKeyNode().getTag().equals(Tag.MERGE)) {
                String name = tree(member.getKeyNode(), depth + 1).asText();
                if (isStrict && !names.add(name)) {
                    int line = member.getKeyNode().getStartMark().getLine() + 1;
                    throw new YAMLException("line " + line + " repeats the field " + name);
                }
                object.set(name, value);
                continue;
            }
            for (JsonNode merged : value.isArray() ? value : List.of(value)) {
                merged.properties().forEach(one -> object.putIfAbsent(one.getKey(), one.getValue()));
            }
        }
        return object;
    }
}
