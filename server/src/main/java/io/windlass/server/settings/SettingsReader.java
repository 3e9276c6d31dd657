package io.windlass.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.vertx.core.json.DecodeException;
import io.windlass.edge.json.Lines;
import io.windlass.edge.json.StrictReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gathers settings: file, then environment, then {@code --set}. Relative paths in variables and
 * arguments resolve against the directory in which the start script was called; those in a file
 * resolve against the directory of the installation. {@code KEY.file} names a file with the value
 * of {@code KEY}.
 */
public final class SettingsReader {
    private static final String OWN = "WINDLASS_";

    /** Variables of scripts that start several nodes; not for the node itself. */
    private static final String CLUSTER = "WINDLASS_CLUSTER_";

    /**
     * The variables that Kubernetes sets in every container for a service whose name begins with
     * {@code windlass}:
     * https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables
     */
    private static final Pattern OF_KUBERNETES = Pattern.compile("WINDLASS_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?"
            + "|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)=.*"
            + "|WINDLASS_(\\w+_)?PORT=(tcp|udp|sctp)://.*");

    /** Variables of the verbs that call a node. */
    private static final Set<String> OF_CLIENTS =
            Set.of("WINDLASS_TARGET", "WINDLASS_KEY", "WINDLASS_KEY_FILE", "WINDLASS_CACERT");

    /** The short name of the host, from {@code conf/windlass.service}. */
    private static final String HOST_NAME = "WINDLASS_HOST_NAME";

    private static final String FILE_KEY = ".file";
    private static final String FILE_VARIABLE = "_FILE";
    private static final String FILE = "--settings";
    private static final Path USUAL_FILE = Path.of("conf", "windlass.yaml");

    /** The system property with the directory in which the start script was called. */
    private static final String CALLER = "windlass.caller";

    /** The system property with the directory of the installation, unless the JVM runs in it. */
    private static final String HOME = "windlass.home";

    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final Map<Setting, Path> valueFiles = new EnumMap<>(Setting.class);

    /** The file and line of each value from a file that is not the default. */
    private final Map<Setting, String> places = new EnumMap<>(Setting.class);

    private final Path caller;
    private final Path home = Path.of(System.getProperty(HOME, ""));

    /** Resolves relative paths against the working directory. */
    public SettingsReader() {
        this(Path.of(""));
    }

    /** Resolves relative paths in variables and arguments against {@code caller}. */
    SettingsReader(Path caller) {
        this.caller = caller;
    }

    /**
     * The settings of a process.
     *
     * @param arguments {@code --settings FILE}, if it is not the usual one, then any number of
     *     {@code --set key=value}
     * @param variables its environment
     */
    public static Settings read(List<String> arguments, Map<String, String> variables) {
        SettingsReader reader = new SettingsReader(Path.of(System.getProperty(CALLER, "")));
        boolean isNamed = arguments.size() > 1 && arguments.get(0).equals(FILE);
        if (isNamed) {
            Path file = reader.caller.resolve(arguments.get(1));
            reader.file(Files.exists(file) ? file : Path.of(arguments.get(1)));
        } else if (Files.exists(USUAL_FILE)) {
            reader.file(USUAL_FILE);
        }
        List<String> others = arguments.subList(isNamed ? 2 : 0, arguments.size());
        reader.environment(variables);
        if (variables.containsKey(HOST_NAME) && !variables.containsKey(Setting.NODE_ID.variable())) {
            reader.nameAfter(variables.get(HOST_NAME));
        }
        return reader.arguments(others).settings();
    }

    /** Gives the node the name of its host, unless its cluster has only other names. */
    private void nameAfter(String host) {
        List<String> nodes = settings().list(Setting.PEERS_NODES);
        if (nodes.isEmpty() || nodes.stream().anyMatch(node -> node.startsWith(host + "="))) {
            put(Setting.NODE_ID, host);
        }
    }

    /**
     * The settings that a node would have, for a verb beside it. Variables that are no settings are
     * left to the node to refuse.
     */
    public static Settings ofVerb(Optional<Path> file, Map<String, String> variables, Map<String, String> assignments) {
        return gather(file, variables, assignments).settings();
    }

    /** The file that a node reads unless another is named. */
    public static Path usualFile() {
        return Path.of(System.getProperty(HOME, "")).resolve(USUAL_FILE);
    }

    /** Like {@link #ofVerb}, for a verb that goes on to change the settings. */
    public static SettingsReader gather(
            Optional<Path> file, Map<String, String> variables, Map<String, String> assignments) {
        SettingsReader reader = new SettingsReader();
        file.or(() -> Optional.of(usualFile()).filter(path -> !Files.notExists(path)))
                .ifPresent(reader::file);
        Map<String, String> known = new HashMap<>(variables);
        known.keySet().removeIf(variable -> keyOf(variable).isEmpty());
        reader.environment(known);
        assignments.forEach((key, value) -> reader.set(key, value, reader.caller, "--set"));
        return reader;
    }

    /** Sets a value. One that is unchanged stays in the file that holds it. */
    public void put(Setting setting, String value) {
        if (!settings().text(setting).equals(value)) {
            valueFiles.remove(setting);
            values.put(setting, value);
        }
    }

    /** Names the file that is to hold a value in {@link #yaml}, unless one holds it; returns whether none did. */
    public boolean putFile(Setting setting, Path file) {
        return valueFiles.putIfAbsent(setting, file) == null;
    }

    /** The text of a file with the values that are not the defaults. */
    public String yaml() throws IOException {
        Map<String, String> lines = new TreeMap<>();
        valueFiles.forEach((setting, file) ->
                lines.put(setting.key() + FILE_KEY, file.toAbsolutePath().toString()));
        values.forEach((setting, value) -> {
            if (!valueFiles.containsKey(setting) && !value.equals(setting.defaultValue())) {
                lines.put(
                        setting.key(),
                        isPath(setting, value) ? Path.of(value).toAbsolutePath().toString() : value);
            }
        });
        return new YAMLMapper().writeValueAsString(lines);
    }

    private static boolean isPath(Setting setting, String value) {
        return setting.isPath() && !value.isEmpty() && !value.contains("://");
    }

    /** Reads the values of a YAML file. */
    public SettingsReader file(Path file) {
        // This stream says in words why a file cannot be opened.
        try (InputStream in = new FileInputStream(file.toFile())) {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
            take("", StrictReader.read(text), file, "");
        } catch (CharacterCodingException e) {
            throw new SettingsException("cannot read " + file + ": save it as UTF-8");
        } catch (IOException | DecodeException e) {
            throw new SettingsException("cannot read " + file + ": " + e.getMessage());
        }
        return this;
    }

    /**
     * Reads the variables that begin with {@code WINDLASS_}, except those of scripts and those that
     * Kubernetes sets.
     */
    public SettingsReader environment(Map<String, String> variables) {
        variables.forEach((variable, value) -> {
            if (isSetting(variable, value)) {
                String key = keyOf(variable).orElseThrow(() -> unknown("variable " + variable));
                if (variables.containsKey(variable + FILE_VARIABLE)) {
                    throw new SettingsException("set " + variable + " or " + variable + FILE_VARIABLE + ", not both");
                }
                set(key, value, caller, variable);
            }
        });
        return this;
    }

    private static Optional<String> keyOf(String variable) {
        String plain = variable.replaceFirst(FILE_VARIABLE + "$", "");
        return Setting.ofVariable(plain).map(setting -> setting.key() + (plain.equals(variable) ? "" : FILE_KEY));
    }

    private static boolean isSetting(String variable, String value) {
        return variable.startsWith(OWN)
                && !variable.startsWith(CLUSTER)
                && !variable.equals(HOST_NAME)
                && !OF_CLIENTS.contains(variable)
                && !OF_KUBERNETES.matcher(variable + "=" + value).matches();
    }

    /** Reads {@code --set key=value} arguments and rejects any others. */
    public SettingsReader arguments(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i += 2) {
            String assignment = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
            int equals = assignment.indexOf('=');
            if (!arguments.get(i).equals("--set") || equals < 0) {
                throw new SettingsException("cannot read the argument "
                        + arguments.get(i)
                        + ": use --settings FILE first, then --set key=value");
            }
            set(assignment.substring(0, equals), assignment.substring(equals + 1), caller, "--set");
        }
        return this;
    }

    /** Sets a value or names its file; relative paths begin at {@code base}. */
    private void set(String key, String value, Path base, String where) {
        Setting setting = setting(key, where);
        places.remove(setting);
        if (key.endsWith(FILE_KEY)) {
            valueFiles.put(setting, base.resolve(value));
            return;
        }
        valueFiles.remove(setting);
        values.put(setting, isPath(setting, value) ? base.resolve(value).toString() : value);
    }

    /** The settings from all sources; reads the files of values that nothing has overridden. */
    public Settings settings() {
        valueFiles.forEach((setting, file) -> values.put(setting, ValueFile.read(setting.key() + FILE_KEY, file)));
        return new Settings(values, places);
    }

    private void take(String path, JsonNode node, Path file, String line) {
        if (node.isArray() || (node.isValueNode() && !node.isNull())) {
            assign(path, node, file + line);
        } else if (node.isEmpty()
                && !path.isEmpty()
                && Stream.of(Setting.values()).noneMatch(one -> (one.key() + FILE_KEY + ".").startsWith(path + "."))) {
            // The name may be a secret that lacks its quotes, as in keys: {abc}.
            throw unknown("key without a value in " + file + line);
        }
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            String key = path.isEmpty() ? member.getKey() : path + "." + member.getKey();
            take(key, member.getValue(), file, Lines.of(node, member.getKey()));
        }
    }

    /** A file can spell a key in several ways. A later one may replace a default, as the shipped file has them all. */
    private void assign(String key, JsonNode node, String where) {
        if (key.isEmpty()) {
            throw new SettingsException(where + " must have lines like key: value");
        }
        Setting setting = setting(key, where);
        String value = text(setting, node, where);
        if (places.containsKey(setting) && !value.equals(values.get(setting))) {
            throw new SettingsException(
                    setting.key() + " is set in " + places.get(setting) + " and in " + where + ": remove one");
        }
        set(key, value, home, where);
        if (!value.equals(setting.defaultValue())) {
            places.put(setting, where);
        }
    }

    /** Joins a YAML list with commas, as in an environment variable. */
    private static String text(Setting setting, JsonNode node, String where) {
        StringJoiner values = new StringJoiner(",");
        for (JsonNode value : node.isArray() ? node : List.of(node)) {
            if (!value.isValueNode() || value.isNull()) {
                throw new SettingsException(setting.key() + " in " + where + " must be a list of plain values");
            }
            // Numbers and switches have defaults. A password such as 0123 has none, and stays as it is written.
            values.add(setting.defaultValue().isEmpty() ? value.asText() : StrictReader.meaning(value));
        }
        return values.toString();
    }

    private static Setting setting(String key, String where) {
        String plain = key.endsWith(FILE_KEY) ? key.substring(0, key.length() - FILE_KEY.length()) : key;
        return Setting.ofKey(plain).orElseThrow(() -> unknown("key " + key + " in " + where));
    }

    private static SettingsException unknown(String what) {
        return new SettingsException("unknown " + what);
    }
}
