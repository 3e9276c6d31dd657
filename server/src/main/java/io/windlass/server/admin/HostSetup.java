package io.windlass.server.admin;

import io.windlass.edge.access.KeySecret;
import io.windlass.edge.cluster.Invitations;
import io.windlass.edge.disk.FileView;
import io.windlass.server.cli.Terminal;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PeerConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.StoredName;
import io.windlass.server.process.Systemd;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;
import picocli.CommandLine.Option;

/** The settings of this host's node, and its certificates in the directory {@code tls} beside them. */
final class HostSetup {
    private static final int PORT_MAX = 65_535;
    private static final String NODE = "node";
    private static final String PEER_PORT = ":7100";
    private static final String ASIDE = "~before-cluster";
    private static final Pattern OF_ONE_HOST =
            Pattern.compile("node\\..*|data\\.dir|http\\.host|(peers|directory)\\.listen|queue\\.advertised"
                    + "|.*\\.tls\\.(certificate|key|authority)");

    private final Path file;
    private final Path tls;
    private final Map<String, String> assignments;
    private final SettingsReader reader;
    private final Systemd systemd;

    /** The options of the verbs that set a host up. */
    static final class HostOptions {
        @Option(
                names = "--settings",
                paramLabel = "FILE",
                description = "the node's settings, in place of conf/windlass.yaml")
        private Path file = SettingsReader.usualFile();

        @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a further setting")
        private Map<String, String> assignments = new TreeMap<>();
    }

    HostSetup(HostOptions options, Terminal terminal) throws IOException {
        this.file = Files.exists(options.file) ? options.file.toRealPath() : options.file.toAbsolutePath();
        this.tls = file.resolveSibling("tls");
        this.assignments = options.assignments;
        this.reader = SettingsReader.gather(Optional.of(file).filter(Files::exists), terminal.variables(), assignments);
        this.systemd = new Systemd(terminal.variables());
    }

    /** Completes {@code NAME=HOST} with the usual port. */
    static String withPort(String node) {
        return node.matches(".*:[0-9]+") ? node : node + PEER_PORT;
    }

    static String name(String node) {
        return node.split("=", 2)[0];
    }

    /** The host of {@code NAME=HOST[:PORT]}, followed by {@code aliases}. */
    static List<String> hosts(String node, List<String> aliases) {
        if (!node.contains("=")) {
            throw new SettingsException("a node is NAME=HOST or NAME=HOST:PORT, not " + node);
        }
        PeerConfig one =
                PeerConfig.of(new Settings(Map.of(Setting.NODE_ID, name(node), Setting.PEERS_NODES, withPort(node))));
        return Stream.concat(one.listenHost().stream(), aliases.stream()).toList();
    }

    /**
     * Prepares a new cluster around this host's data, if it has any, and creates its authority.
     *
     * @param given the nodes as {@code [NAME=]HOST[:PORT]}, this one first
     * @return the nodes as {@code peers.nodes} has them
     */
    List<String> found(List<String> given) throws IOException {
        if (!reader.settings().isDefault(Setting.PEERS_NODES)) {
            throw new SettingsException(file + " has peers.nodes already: add a node with windlass cluster invite");
        }
        StoredName stored = StoredName.of(data());
        List<String> nodes = new ArrayList<>();
        for (String node : given) {
            String usual = nodes.isEmpty() && !stored.nodes().isEmpty()
                    ? stored.nodes().get(0)
                    : Integer.toString(nodes.size() + 1);
            nodes.add(withPort(node.contains("=") ? node : usual + "=" + node));
        }
        stored.check(name(nodes.get(0)), true);
        for (int partition : GroupCounts.partitions(data())) {
            GroupKind kind = GroupKind.having(partition);
            if (kind != GroupKind.MONEY && !Systems.of(reader.settings()).uses(kind)) {
                throw new SettingsException("data.dir has the group " + kind.groupName()
                        + ", which no node would copy while it is switched off: keep one of its systems in"
                        + " the setting systems until all hosts have joined, or begin with an empty data.dir");
            }
            String founded = Integer.toString(GroupCounts.founded(data(), kind));
            kind.partitions().ifPresent(setting -> reader.put(setting, founded));
        }
        reader.put(Setting.NODE_ID, name(nodes.get(0)));
        reader.put(Setting.PEERS_NODES, String.join(",", nodes));
        suggest(Setting.PEERS_REPLICAS, "3");
        suggest(Setting.PEERS_TLS_NAMES, "all");
        PeerConfig.of(reader.settings());
        new ClusterAuthority(tls).create();
        return nodes;
    }

    /** Adds an owner's key, unless the settings have one. */
    Optional<NewKey> addOwner() {
        List<String> keys = new ArrayList<>(reader.settings().list(Setting.HTTP_KEYS));
        if (keys.stream().anyMatch(line -> line.matches("[^:]*:0:(.*\\+)?operate[+:].*"))) {
            return Optional.empty();
        }
        NewKey owner = NewKey.draw(NewKey.TENANT, "read+write+score+operate");
        keys.add(owner.line());
        reader.put(Setting.HTTP_KEYS, String.join(",", keys));
        return Optional.of(owner);
    }

    /** Adds a key that seals secrets, unless the settings have one. */
    void addSealingKey() {
        suggest(Setting.SECRETS_KEYS, KeySecret.draw(new SecureRandom()).secret());
    }

    /** Makes the token of {@code NAME=HOST[:PORT]}. */
    JoinToken invite(String node, List<String> aliases, Instant end) throws IOException {
        PemPair own = new ClusterAuthority(tls).issue(name(node), hosts(node, aliases));
        Settings all = reader.settings();
        if (all.isDefault(Setting.PEERS_NODES)) {
            throw new SettingsException(file + " has no peers.nodes: run windlass cluster init first");
        }
        for (String member : all.list(Setting.PEERS_NODES)) {
            if (name(member).equals(name(node)) && !member.equals(withPort(node))) {
                throw new SettingsException("peers.nodes has " + member
                        + ": first change that on every host and restart"
                        + " them in turn, or invite a new name and then run windlass cluster remove " + name(node));
            }
        }
        Map<String, String> shared = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            if (!all.isDefault(setting) && !OF_ONE_HOST.matcher(setting.key()).matches()) {
                shared.put(setting.key(), all.text(setting));
            }
        }
        shared.values().removeAll(List.of(url(), authority().toString()));
        String nodes = Stream.concat(all.list(Setting.PEERS_NODES).stream(), Stream.of(withPort(node)))
                .distinct()
                .collect(Collectors.joining(","));
        PeerConfig.of(new Settings(Map.of(
                Setting.NODE_ID,
                name(node),
                Setting.PEERS_NODES,
                nodes,
                Setting.PEERS_REPLICAS,
                all.text(Setting.PEERS_REPLICAS))));
        shared.put(Setting.NODE_ID.key(), name(node));
        shared.put(Setting.PEERS_NODES.key(), nodes);
        return new JoinToken(own, Files.readString(authority()), shared, end.getEpochSecond(), null);
    }

    /** Whether systemd runs this host's node, or will after {@link #install}. */
    boolean hasUnit() {
        return systemd.runs(file);
    }

    boolean isRunning() throws IOException {
        return Files.exists(dataDirectory()) && data().isInUse();
    }

    /** Leaves a token with this host's node, and returns one that can only fetch it, until it expires. */
    JoinToken deposit(JoinToken whole) throws IOException {
        PemPair pass = new ClusterAuthority(tls)
                .issue(Invitations.NAME, List.of("invitation.invalid"), Instant.ofEpochSecond(whole.endSeconds()));
        Path trusted = Path.of(reader.settings().text(Setting.PEERS_TLS_AUTHORITY));
        HostFile.SERVICE.write(Invitations.file(trusted, pass.holder().getSerialNumber()), whole.text());
        PeerConfig peers = PeerConfig.of(reader.settings());
        return new JoinToken(
                pass,
                whole.authority(),
                Map.of(Setting.NODE_ID.key(), whole.node()),
                whole.endSeconds(),
                peers.nodes().get(peers.node()));
    }

    /** Makes this host the node of a token, or renews its certificate if it is that; returns what was done. */
    String join(JoinToken token, boolean isFresh) throws IOException {
        if (reader.settings().text(Setting.NODE_ID).equals(token.node())
                && Files.exists(authority())
                && Files.readString(authority()).equals(token.authority())) {
            if (token.hasExpired() && !token.hasKey()) {
                return "node " + token.node() + " keeps its certificate, since the token has expired";
            }
            token.whole().own().write(tls, NODE, HostFile.SERVICE);
            return "renewed the certificate of node " + token.node();
        }
        if (token.hasExpired()) {
            throw new SettingsException("the token expired at " + Instant.ofEpochSecond(token.endSeconds())
                    + ": make one with windlass cluster invite");
        }
        return setUp(token.whole(), isFresh);
    }

    private String setUp(JoinToken token, boolean isFresh) throws IOException {
        adopt(token);
        if (GroupCounts.partitions(data()).isEmpty()) {
            return install(token);
        }
        Path data = dataDirectory().toRealPath();
        Path aside = data.resolve(ASIDE);
        if (!isFresh) {
            throw new SettingsException(data + " has data, and a node joins empty: --fresh moves it to " + aside
                    + ". To keep it in use, run windlass cluster init here");
        }
        if (Files.exists(aside.resolve(GroupCounts.FILE))) {
            throw new SettingsException(aside + " exists, and nothing is overwritten: move it away");
        }
        if (hasUnit()) {
            systemd.stop();
        }
        if (data().isInUse()) {
            throw new IOException("a node runs on " + data + ": stop it first");
        }
        setAside(data);
        return "the earlier data is in " + aside + "\n" + install(token);
    }

    /**
     * Empties a directory into one inside it that no node reads, since a mount point cannot be renamed. The list of
     * groups moves last, so a repeated join completes an interrupted one.
     */
    private static void setAside(Path directory) throws IOException {
        Path aside = Files.createDirectories(directory.resolve(ASIDE));
        List<Path> entries;
        try (Stream<Path> all = Files.list(directory)) {
            entries = all.filter(entry -> !entry.equals(aside) && !entry.endsWith("lost+found"))
                    .sorted(Comparator.comparing(entry -> entry.endsWith(GroupCounts.FILE)))
                    .toList();
        }
        for (Path entry : entries) {
            if (Files.isDirectory(entry) && isVolume(entry)) {
                setAside(entry);
            } else {
                Files.move(entry, aside.resolve(entry.getFileName()));
            }
        }
    }

    /** Whether another disk is mounted or linked there, as for the archive. */
    private static boolean isVolume(Path directory) throws IOException {
        return Files.isSymbolicLink(directory)
                || !Files.getAttribute(directory, "unix:dev")
                        .equals(Files.getAttribute(directory.getParent(), "unix:dev"));
    }

    /** Takes the settings of a token, and checks them. Writes nothing. */
    void adopt(JoinToken token) {
        token.settings().forEach((key, value) -> {
            if (!assignments.containsKey(key)) {
                reader.put(
                        Setting.ofKey(key)
                                .orElseThrow(() -> new SettingsException("the token has the unknown setting " + key
                                        + ": install the cluster's version")),
                        value);
            }
        });
        reader.put(
                Setting.PEERS_TLS_CERTIFICATE,
                PemPair.certificateFile(tls, NODE).toString());
        reader.put(Setting.PEERS_TLS_KEY, PemPair.keyFile(tls, NODE).toString());
        reader.put(Setting.PEERS_TLS_AUTHORITY, authority().toString());
        suggest(Setting.HTTP_TLS_CERTIFICATE, PemPair.certificateFile(tls, NODE).toString());
        suggest(Setting.HTTP_TLS_KEY, PemPair.keyFile(tls, NODE).toString());
        suggest(Setting.HTTP_HOST, "0.0.0.0");
        suggest(Setting.HTTP_URL, url());
        // Debian resolves a host's own name to 127.0.1.1.
        String host = PeerConfig.of(reader.settings()).listenHost().orElseThrow();
        if (!IPAddress.isValid(host)) {
            suggest(Setting.PEERS_LISTEN, "0.0.0.0");
        }
        // The payment sandbox calls its own node.
        suggest(Setting.OUTBOUND_AUTHORITY, authority().toString());
    }

    private String url() {
        PeerConfig peers = PeerConfig.of(reader.settings());
        return "https://"
                + peers.nodes().get(peers.node()).withPort(reader.settings().number(Setting.HTTP_PORT, 0, PORT_MAX));
    }

    /** Writes the files of an adopted token, and restarts the unit that reads them; returns what was done. */
    String install(JoinToken token) throws IOException {
        token.own().write(tls, NODE, HostFile.SERVICE);
        HostFile.PUBLIC.write(authority(), token.authority());
        String keys = writeSealingKeys();
        String text = reader.yaml();
        if (Files.exists(file)) {
            text = SettingsEdit.of(file, text);
            HostFile.SERVICE.write(Path.of(file + ".before-cluster"), Files.readString(file));
        }
        HostFile.SERVICE.write(file, text);
        String done = "wrote " + file + "; clients need https, a key, and " + authority() + "\n" + keys;
        if (!hasUnit()) {
            return done + "start node " + token.node() + " with: windlass serve --settings " + file;
        }
        systemd.restart();
        return done + "systemd is starting node " + token.node();
    }

    /** Moves the keys that seal secrets into a file; returns what was done. Those in it stay, for earlier data. */
    private String writeSealingKeys() throws IOException {
        List<String> keys = reader.settings().list(Setting.SECRETS_KEYS);
        Path keyFile = file.resolveSibling(Setting.SECRETS_KEYS.key());
        if (keys.isEmpty() || !reader.putFile(Setting.SECRETS_KEYS, keyFile)) {
            return "";
        }
        List<String> earlier = Files.exists(keyFile) ? Files.readAllLines(keyFile) : List.of();
        HostFile.SERVICE.write(
                keyFile,
                Stream.concat(keys.stream(), earlier.stream()).distinct().collect(Collectors.joining("\n", "", "\n")));
        return "wrote " + keyFile
                + ": keep a copy of its own, since no backup has it and no stored secret opens without it\n";
    }

    private void suggest(Setting setting, String value) {
        if (reader.settings().isDefault(setting) && !assignments.containsKey(setting.key())) {
            reader.put(setting, value);
        }
    }

    private Path authority() {
        return PemPair.certificateFile(tls, ClusterAuthority.NAME);
    }

    private Path dataDirectory() {
        Path directory = Path.of(reader.settings().text(Setting.DATA_DIR));
        return reader.settings().isDefault(Setting.DATA_DIR)
                ? SettingsReader.usualFile().getParent().resolveSibling(directory)
                : directory;
    }

    private FileView data() {
        return new FileView(dataDirectory());
    }
}
