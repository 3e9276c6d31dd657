package io.windlass.server.admin;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TargetOptions;
import io.windlass.server.cli.TextTable;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code windlass cluster}. */
@Command(name = "cluster", description = "Sets up a cluster, and changes its nodes.")
public final class ClusterVerbs extends Subcommand {
    private static final String STATE = "/v1/cluster";
    private static final long POLL_MILLIS = 500;

    static final class AliasOptions {
        @Option(
                names = "--alias",
                paramLabel = "HOST",
                description = "a further name in the certificates, such as that of a load balancer")
        private List<String> hosts = new ArrayList<>();
    }

    static final class ExpiryOptions {
        @Option(
                names = "--hours",
                paramLabel = "N",
                defaultValue = "24",
                description = "the time for which a token is valid; 24 by default")
        private int hours;

        Instant end() throws VerbFailure {
            if (hours < 1) {
                throw usage("--hours is at least 1");
            }
            return Instant.now().plus(Duration.ofHours(hours));
        }
    }

    static final class MoveOptions {
        @Option(names = "--dry-run", description = "only show what would change")
        private boolean isDryRun;

        @Option(names = "--no-wait", description = "return before the change has ended")
        private boolean isDetached;
    }

    @Override
    protected void run() throws IOException {
        throw usage("name a verb; windlass cluster --help lists them");
    }

    @Command(
            name = "init",
            description = {
                "Makes this host the first node of a cluster, with the data that it has.",
                "Creates an authority and an owner's key, and prints the command for each other host.",
                "Keeps the old settings in a file that ends in .before-cluster.",
                "Refuses data of a group whose systems are all switched off, which no node would copy."
            })
    void init(
            @Parameters(arity = "3..*", paramLabel = "[NAME=]HOST[:PORT]", description = "the nodes, this one first")
                    List<String> nodes,
            @Mixin HostSetup.HostOptions options,
            @Mixin AliasOptions aliases,
            @Mixin ExpiryOptions expiry,
            @Option(names = "--seal", description = "encrypt stored secrets, with a key that needs a copy of its own")
                    boolean seals)
            throws IOException {
        Instant end = expiry.end();
        HostSetup host = new HostSetup(options, terminal());
        List<String> all = host.found(nodes);
        Optional<NewKey> owner = host.addOwner();
        if (seals) {
            host.addSealingKey();
        }
        JoinToken own = host.invite(all.get(0), aliases.hosts, end);
        host.adopt(own);
        for (String node : all.subList(1, all.size())) {
            JoinToken token = host.invite(node, aliases.hosts, end);
            show(node, host.hasUnit() ? host.deposit(token) : token);
        }
        owner.ifPresent(
                key -> print(JsonObject.of("key", key.secret()), "the owner's " + NewKey.SHOWN_ONCE + key.secret()));
        report(own.node(), host.install(own));
    }

    @Command(name = "invite", description = "Prints the command for a further node. Run it on the host of init.")
    void invite(
            @Parameters(paramLabel = "NAME=HOST[:PORT]") String node,
            @Mixin HostSetup.HostOptions options,
            @Mixin AliasOptions aliases,
            @Mixin ExpiryOptions expiry)
            throws IOException {
        HostSetup host = new HostSetup(options, terminal());
        JoinToken token = host.invite(node, aliases.hosts, expiry.end());
        show(node, host.isRunning() ? host.deposit(token) : token);
    }

    @Command(name = "join", description = "Makes this host a node of a cluster, or renews its certificate.")
    void join(
            @Parameters(paramLabel = "TOKEN", description = "of init or invite, or a file that has it") String text,
            @Option(names = "--fresh", description = "move earlier data into ~before-cluster in the data directory")
                    boolean isFresh,
            @Mixin HostSetup.HostOptions options)
            throws IOException {
        JoinToken token = JoinToken.read(text);
        report(token.node(), new HostSetup(options, terminal()).join(token, isFresh));
    }

    @Command(
            name = "certify",
            description = "Writes only certificates, for containers; first an authority if DIR has none.")
    void certify(
            @Parameters(index = "0", paramLabel = "DIR") Path directory,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "NAME=HOST") List<String> nodes,
            @Mixin AliasOptions aliases)
            throws IOException {
        for (String node : nodes) {
            String name = HostSetup.name(node);
            if (name.equalsIgnoreCase(ClusterAuthority.NAME)) {
                throw usage("the files of the authority have that name: choose another for " + node);
            }
            List<String> hosts = HostSetup.hosts(node, aliases.hosts);
            new ClusterAuthority(directory).create().issue(name, hosts).write(directory, name, HostFile.SERVICE);
            report(name, "wrote " + PemPair.certificateFile(directory, name));
        }
    }

    @Command(name = "rebalance", description = "Spreads the replicas evenly over the nodes.")
    void rebalance(@Mixin TargetOptions target, @Mixin MoveOptions options) throws IOException, InterruptedException {
        NodeApi node = target.connect(terminal());
        if (move(node, "/rebalance?", options)) {
            awaitMoves(node);
        }
    }

    @Command(name = "split", description = "Doubles the partitions of a group.")
    void split(
            @Parameters(index = "0", paramLabel = "GROUP", description = "money, live or queue") String group,
            @Parameters(index = "1", paramLabel = "COUNT", description = "twice the present number") int count,
            @Mixin TargetOptions target,
            @Mixin MoveOptions options)
            throws IOException, InterruptedException {
        NodeApi node = target.connect(terminal());
        JsonObject answer = node.send(
                "POST",
                STATE + "/partitions?dry_run=" + options.isDryRun,
                JsonObject.of("group", group, "count", count).toBuffer());
        print(
                answer,
                group + (options.isDryRun ? " would get" : " gets") + " the partitions "
                        + joined(answer, "partitions", "") + price(answer));
        terminal().out().flush();
        while (!options.isDryRun && !options.isDetached && !hasSplit(node, group, count)) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static String price(JsonObject plan) {
        if (!plan.containsKey("helps")) {
            return "";
        }
        String crossing = plan.containsKey("crossing_percent")
                ? "\nrecent transfers that would cross: " + plan.getValue("crossing_percent") + "%"
                : "";
        String ceiling = plan.containsKey("ceiling_percent")
                ? "\ncomputed ceiling of the rate, against now: " + plan.getValue("ceiling_percent") + "%"
                : "";
        return "\ntheir shares of the rows: " + joined(plan, "rows_percent", "%") + ceiling + crossing
                + (plan.getBoolean("helps") ? "\nthe split helps: " : "\nthe split does not help: ")
                + plan.getString("reason");
    }

    private static String joined(JsonObject answer, String list, String unit) {
        return answer.getJsonArray(list).stream().map(item -> item + unit).collect(Collectors.joining(", "));
    }

    private static boolean hasSplit(NodeApi node, String group, int count) throws IOException {
        JsonObject state = node.send("GET", STATE, Buffer.buffer());
        for (JsonObject split : ApiForms.objects(state, "splits")) {
            if (split.getString("group").equals(group)
                    && split.getString("state").equals("failed")) {
                throw new IOException("the split has failed: " + split.getString("detail"));
            }
        }
        return ApiForms.objects(node.send("GET", "/v1/info", Buffer.buffer()), "groups").stream()
                .anyMatch(one -> one.getString("name").equals(group) && one.getInteger("partitions") >= count);
    }

    @Command(name = "remove", description = "Takes a node out of the cluster, running or lost.")
    void remove(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--force",
                            description = "even if fewer nodes than peers.replicas are left, or they lack memory or the"
                                    + " data of a group that is switched off")
                    boolean isForced,
            @Mixin TargetOptions target,
            @Mixin MoveOptions options)
            throws IOException, InterruptedException {
        NodeApi node = target.connect(terminal());
        String request = "/remove?node=" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "&force=" + isForced + "&";
        if (name.equals(ownName(node)) && !options.isDryRun && !options.isDetached) {
            throw usage("node " + name
                    + " cannot report the end of its removal: name another with --target, or add --no-wait");
        }
        if (!move(node, request, options)) {
            return;
        }
        // Without a placement a node changes only the partitions that it leads, and reports follow a moment later.
        for (JsonObject partition : ApiForms.objects(awaitMoves(node), "partitions")) {
            if (partition.getJsonArray("replicas").contains(name)) {
                throw new IOException("partition " + partition.getString("partition")
                        + " still has the node: repeat this with its leader as --target");
            }
        }
    }

    @Command(name = "handover", description = "Makes a node pass the lead of its partitions to the others.")
    void handOver(@Mixin TargetOptions target) throws IOException {
        JsonObject answer = target.connect(terminal()).send("POST", STATE + "/handover", Buffer.buffer());
        print(answer, table(answer, "partitions", "partition", "role", "leader"));
        if (ApiForms.objects(answer, "partitions").stream().anyMatch(one -> "leading".equals(one.getString("role")))) {
            throw new VerbFailure(ExitCode.UNSOUND, "the node still leads, since no other is ready to");
        }
    }

    @Command(
            name = "can-stop",
            description = "Exits with 0 if every partition keeps its quorum without these nodes, else with 3.")
    void canStop(
            @Parameters(arity = "0..*", paramLabel = "NAME", description = "by default the node that is asked")
                    List<String> names,
            @Mixin TargetOptions target)
            throws IOException {
        NodeApi node = target.connect(terminal());
        List<String> stopped = names == null ? List.of(ownName(node)) : names;
        List<String> obstacles = StopCheck.obstacles(node.send("GET", STATE, Buffer.buffer()), stopped);
        print(
                JsonObject.of("can_stop", obstacles.isEmpty(), "obstacles", obstacles),
                obstacles.isEmpty() ? "every partition keeps its quorum" : String.join("\n", obstacles));
        if (!obstacles.isEmpty()) {
            throw new VerbFailure(ExitCode.UNSOUND, "do not stop " + String.join(", ", stopped) + " now");
        }
    }

    /** Asks for moves and lists them; returns whether to wait for their end. */
    private boolean move(NodeApi node, String request, MoveOptions options) throws IOException {
        JsonObject answer = node.send("POST", STATE + request + "dry_run=" + options.isDryRun, Buffer.buffer());
        print(
                answer,
                answer.getJsonArray("moves", new JsonArray()).isEmpty()
                        ? "no replica moves"
                        : table(answer, "moves", "partition", "from", "to"));
        terminal().out().flush();
        return !options.isDryRun && !options.isDetached;
    }

    private static JsonObject awaitMoves(NodeApi node) throws IOException, InterruptedException {
        while (true) {
            Thread.sleep(POLL_MILLIS);
            JsonObject state = node.send("GET", STATE, Buffer.buffer());
            List<JsonObject> moves = ApiForms.objects(state, "moves");
            if (!state.getBoolean("rebalancing")) {
                return state;
            }
            if (!moves.isEmpty() && moves.stream().allMatch(move -> "switched_off".equals(move.getString("state")))) {
                throw new IOException(
                        "the other moves are of systems that are switched off: restart the nodes with them");
            }
        }
    }

    private static String ownName(NodeApi node) throws IOException {
        return node.send("GET", "/v1/info", Buffer.buffer()).getString("node_id");
    }

    private static String table(JsonObject answer, String list, String... members) {
        TextTable table = new TextTable(
                Stream.of(members).map(name -> name.toUpperCase(Locale.ROOT)).toArray());
        ApiForms.objects(answer, list)
                .forEach(row -> table.add(Stream.of(members).map(row::getValue).toArray()));
        return table.toString();
    }

    private void show(String node, JoinToken token) throws IOException {
        print(
                JsonObject.of("node", token.node(), "token", token.text()),
                "on " + node + ", before " + Instant.ofEpochSecond(token.endSeconds())
                        + ":\n  windlass cluster join --fresh " + token.text() + "\n"
                        + (token.hasKey() ? "no node runs here, so this token holds a key that outlasts it\n" : ""));
    }

    private void report(String node, String detail) {
        print(JsonObject.of("node", node, "detail", detail), detail);
    }
}
