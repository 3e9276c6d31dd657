package io.windlass.server.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Gathers settings: file, then environment, then {@code --set}. Relative paths in variables and
 * arguments resolve against the directory in which the start script was called; those in a file
 * resolve against the working directory.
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
    private static final Pattern OF_KUBERNETES =
            Pattern.compile(
                    "WINDLASS_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?"
                            + "|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)=.*"
                            + "|WINDLASS_(\\w+_)?PORT=(tcp|udp|sctp)://.*");

    private static final String FILE = "--settings";
    private static final Path USUAL_FILE = Path.of("conf", "windlass.yaml");

    /** The system property with the directory in which the start script was called. */
    private static final String CALLER = "windlass.caller";

    private final Map<Setting, String> values = new EnumMap<>(Setting.class);
    private final Path caller;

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
        return reader.environment(variables).arguments(others).settings();
    }

    /** Reads the values of a YAML file. */
    public SettingsReader file(Path file) {
        try {
            JsonNode root = new YAMLMapper().readTree(file.toFile());
            take("", root, file);
        } catch (IOException e) {
            throw new SettingsException("cannot read " + file + ": " + e.getMessage());
        }
        return this;
    }

    /**
     * Reads the variables that begin with {@code WINDLASS_}, except those of scripts and those that
     * Kubernetes sets.
     */
    public SettingsReader environment(Map<String, String> variables) {
        variables.forEach(
                (variable, value) -> {
                    if (isSetting(variable, value)) {
                        Setting setting =
                                Setting.ofVariable(variable)
                                        .orElseThrow(() -> unknown("variable " + variable));
                        values.put(setting, located(setting, value));
                    }
                });
        return this;
    }

    private static boolean isSetting(String variable, String value) {
        return variable.startsWith(OWN)
                && !variable.startsWith(CLUSTER)
                && !OF_KUBERNETES.matcher(variable + "=" + value).matches();
    }

    /** Reads {@code --set key=value} arguments and rejects any others. */
    public SettingsReader arguments(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i += 2) {
            String assignment = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
            int equals = assignment.indexOf('=');
            if (!arguments.get(i).equals("--set") || equals < 0) {
                throw new SettingsException(
                        "cannot read the argument "
                                + arguments.get(i)
                                + ": use --settings FILE first, then --set key=value");
            }
            Setting setting = setting(assignment.substring(0, equals), "--set");
            values.put(setting, located(setting, assignment.substring(equals + 1)));
        }
        return this;
    }

    private String located(Setting setting, String value) {
        return setting.isPath() && !value.isEmpty() && !value.contains("://")
                ? caller.resolve(value).toString()
                : value;
    }

    /** The settings from all sources. */
    public Settings settings() {
        return new Settings(values);
    }

    private void take(String path, JsonNode node, Path file) {
        if (node.isValueNode() && !node.isNull()) {
            values.put(setting(path, file.toString()), node.asText());
        } else if (node.isArray()) {
            values.put(setting(path, file.toString()), list(path, node, file));
        }
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            String key = path.isEmpty() ? member.getKey() : path + "." + member.getKey();
            take(key, member.getValue(), file);
        }
    }

    /** Joins a YAML list with commas, as in an environment variable. */
    private static String list(String path, JsonNode node, Path file) {
        StringJoiner values = new StringJoiner(",");
        for (JsonNode value : node) {
            if (!value.isValueNode()) {
                throw new SettingsException(
                        path + " in " + file + " must be a list of plain values");
            }
            values.add(value.asText());
        }
        return values.toString();
    }

    private static Setting setting(String key, String where) {
        return Setting.ofKey(key).orElseThrow(() -> unknown("key " + key + " in " + where));
    }

    private static SettingsException unknown(String what) {
        return new SettingsException("unknown " + what);
    }
}
