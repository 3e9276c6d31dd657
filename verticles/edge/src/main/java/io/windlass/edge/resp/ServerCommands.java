package io.windlass.edge.resp;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The introspection commands that client libraries send: {@code INFO}, {@code CONFIG GET} and
 * {@code COMMAND}. Immutable.
 */
final class ServerCommands {
    /** The reported version, from which clients infer the supported commands. */
    static final String REDIS_VERSION = "7.0.0";

    private static final Map<String, String> INFO = new TreeMap<>(Map.of(
            "server",
            "redis_version:" + REDIS_VERSION + "\r\nredis_mode:standalone\r\n",
            "persistence",
            "loading:0\r\naof_enabled:1\r\n",
            "replication",
            "role:master\r\nconnected_slaves:0\r\n",
            "cluster",
            "cluster_enabled:0\r\n"));

    /** Commonly queried settings, with the Redis values that match this node's behaviour. */
    private static final Map<String, String> SETTINGS = new TreeMap<>(Map.of(
            "appendfsync", "always",
            "appendonly", "yes",
            "databases", "1",
            "maxmemory", "0",
            "maxmemory-policy", "noeviction",
            "notify-keyspace-events", "",
            "save", "",
            "timeout", "0"));

    private final Map<String, RespCommand<?>> commands = new TreeMap<>();

    /** Describes the commands of {@code desks}. */
    ServerCommands(Map<String, RespDesk<?>> desks) {
        desks.forEach((name, desk) -> commands.put(name, desk.find(name).orElseThrow()));
    }

    /** {@code INFO [section ...]}. */
    void info(List<String> arguments, RespWriter writer) {
        List<String> wanted =
                arguments.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
        boolean isAll = wanted.isEmpty() || wanted.stream().anyMatch(List.of("all", "default", "everything")::contains);
        StringBuilder text = new StringBuilder();
        INFO.forEach((section, lines) -> {
            if (isAll || wanted.contains(section)) {
                String title = section.substring(0, 1).toUpperCase(Locale.ROOT);
                text.append(text.isEmpty() ? "# " : "\r\n# ")
                        .append(title)
                        .append(section.substring(1))
                        .append("\r\n")
                        .append(lines);
            }
        });
        writer.bulk(text.toString());
    }

    /** {@code CONFIG GET pattern [pattern ...]}. */
    void config(List<String> arguments, RespWriter writer) {
        if (arguments.size() < 2 || !arguments.get(0).equalsIgnoreCase("GET")) {
            writer.error("ERR CONFIG takes GET only: settings of a node are made when it starts");
            return;
        }
        List<String> patterns = arguments.subList(1, arguments.size());
        Map<String, String> found = new TreeMap<>(SETTINGS);
        found.keySet().removeIf(name -> patterns.stream().noneMatch(one -> fits(one, name)));
        writer.map(found.size());
        found.forEach((name, value) -> {
            writer.bulk(name);
            writer.bulk(value);
        });
    }

    /** Whether {@code name} matches {@code pattern}, in which {@code *} is a wildcard. */
    private static boolean fits(String pattern, String name) {
        String[] parts = pattern.toLowerCase(Locale.ROOT).split("\\*", -1);
        int at = parts[0].length();
        if (!name.startsWith(parts[0]) || parts.length == 1) {
            return name.equals(parts[0]);
        }
        for (int i = 1; i < parts.length - 1; i++) {
            int next = name.indexOf(parts[i], at);
            if (next < 0) {
                return false;
            }
            at = next + parts[i].length();
        }
        String last = parts[parts.length - 1];
        return name.length() - at >= last.length() && name.endsWith(last);
    }

    /** {@code COMMAND [COUNT|LIST|DOCS|INFO [name ...]]}. */
    void command(List<String> arguments, RespWriter writer) {
        String about = arguments.isEmpty() ? "INFO" : arguments.get(0).toUpperCase(Locale.ROOT);
        List<String> named = arguments.stream()
                .skip(1)
                .map(word -> word.toUpperCase(Locale.ROOT))
                .toList();
        List<RespCommand<?>> wanted = commands.values().stream()
                .filter(one -> named.isEmpty() || named.contains(one.name()))
                .toList();
        switch (about) {
            case "COUNT" -> writer.integer(commands.size());
            case "LIST" -> {
                writer.array(wanted.size());
                wanted.forEach(one -> writer.bulk(word(one)));
            }
            case "INFO" -> {
                writer.array(wanted.size());
                wanted.forEach(one -> describe(one, writer));
            }
            case "DOCS" -> {
                writer.map(wanted.size());
                wanted.forEach(one -> document(one, writer));
            }
            default -> writer.error("ERR COMMAND takes COUNT, LIST, INFO and DOCS");
        }
    }

    /** Writes a command's name, arity, flags and key positions. */
    private static void describe(RespCommand<?> command, RespWriter writer) {
        writer.array(6);
        writer.bulk(word(command));
        writer.integer(command.arity());
        writer.array(1);
        writer.simple(command.access() == Scope.READ ? "readonly" : "write");
        int key = command.usage().startsWith("key") ? 1 : 0;
        writer.integer(key);
        writer.integer(command.usage().contains("[key ...]") ? -1 : key);
        writer.integer(key);
    }

    private static void document(RespCommand<?> command, RespWriter writer) {
        writer.bulk(word(command));
        writer.map(1);
        writer.bulk("summary");
        writer.bulk(command.name() + " " + command.usage());
    }

    private static String word(RespCommand<?> command) {
        return command.name().toLowerCase(Locale.ROOT);
    }
}
