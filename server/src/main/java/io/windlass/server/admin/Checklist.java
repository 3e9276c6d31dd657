package io.windlass.server.admin;

import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.ApiForms;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges a cluster by the answers of its nodes, as the page "Going live" describes. */
record Checklist(List<NodeFacts> nodes, long nowSeconds) {
    private static final int REPLICAS_MIN = 3;
    private static final long CERTIFICATE_SECONDS_MIN = Duration.ofDays(14).toSeconds();
    private static final long BACKUP_SECONDS_MAX = Duration.ofHours(26).toSeconds();
    private static final int SHIPPING_SECONDS_MAX = 120;
    private static final double CLOCK_SECONDS_MAX = 0.25;
    private static final int AHEAD_SECONDS_MAX = 5;
    private static final double FREE_DISK_MIN = 0.2;
    private static final double USED_MEMORY_MAX = 0.5;

    /**
     * The result of one check.
     *
     * @param failed the names of the nodes that fail it
     * @param remedy the fault of such a node, and its cure
     */
    record CheckLine(String name, List<String> failed, String remedy) {
        boolean isOk() {
            return failed.isEmpty();
        }
    }

    List<CheckLine> lines() {
        return Stream.of(presence(), access(), copies(), hosts())
                .flatMap(List::stream)
                .toList();
    }

    /** The checks that leave the exit code as it is. */
    List<CheckLine> warnings() {
        return List.of(
                each(
                        "format",
                        node -> node.values("windlass_upgrade_unfinished").noneMatch(value -> value > 0),
                        "all nodes could write a newer format, which corrects faults: send POST /v1/cluster/format"),
                each(
                        "sealing",
                        node -> node.has("seals"),
                        "backups hold secrets in the clear: give every node the same secrets.keys.file"),
                each(
                        "secrets",
                        node -> node.values("windlass_secrets_locked").noneMatch(count -> count > 0),
                        "stored secrets do not open: add their key to secrets.keys.file, or set them again"),
                each(
                        "step",
                        node -> node.values("windlass_clock_step_seconds").allMatch(step -> step == 0),
                        "the node doubts a step of the system's clock: correct that, or send POST /v1/cluster/clock"));
    }

    private List<CheckLine> presence() {
        List<String> unheard = nodes.stream()
                .flatMap(node -> ApiForms.objects(node.cluster(), "nodes").stream())
                .map(member -> member.getString("name"))
                .filter(name -> nodes.stream().noneMatch(node -> node.name().equals(name)))
                .distinct()
                .toList();
        return List.of(
                new CheckLine("nodes", unheard, "not checked: start every node, and give the address of each"),
                each("ready", node -> node.max("windlass_ready") > 0, "not ready: windlass status has the reason"));
    }

    private List<CheckLine> access() {
        return List.of(
                each(
                        "keys",
                        node -> node.info().getJsonObject("limits").getBoolean("key_required"),
                        "requests need no key: put a line of windlass keys new into http.keys"),
                each(
                        "tls",
                        node -> node.address().getScheme().equals("https"),
                        "clients send in the clear: set http.tls.certificate and http.tls.key"),
                each(
                        "peers",
                        node -> !node.has("open_peer_port"),
                        "any host can act as a node: set peers.tls to the files of windlass cluster certify"),
                each(
                        "certificates",
                        node -> node.values("windlass_certificate_end_timestamp_seconds")
                                .allMatch(end -> end - nowSeconds >= CERTIFICATE_SECONDS_MIN),
                        "one ends within 14 days or is unreadable: write a new one over its file"),
                each("sandbox", node -> !node.has("sandbox"), "test cards pay: set psp to stripe or none"));
    }

    private List<CheckLine> copies() {
        double scheduled = newest("windlass_backup_timestamp_seconds");
        double age = nowSeconds - Math.max(scheduled, newest("windlass_backup_command_timestamp_seconds"));
        return List.of(
                each(
                        "replicas",
                        Checklist::seesAllReplicas,
                        "a partition lacks a leader or replicas: run three nodes with peers.replicas=3, and repair"
                                + " those that windlass status calls missing; set systems=all to copy a group that is"
                                + " switched off"),
                each(
                        "backup",
                        node -> age <= BACKUP_SECONDS_MAX && node.max("windlass_backup_failing") == 0,
                        "none in 26 hours, or the last has failed: set backup.to, or see the nodes' logs"),
                each(
                        "shipping",
                        node -> node.has("ships_log")
                                && scheduled > 0
                                && node.max("windlass_backup_log_lag_seconds") <= SHIPPING_SECONDS_MAX,
                        "the backup lacks recent writes: set backup.log.seconds, or see the nodes' logs"),
                each(
                        "site",
                        node -> scheduled > 0 && node.max("windlass_backup_local") == 0,
                        "no scheduled backup would outlast this host: set backup.to to a bucket or a network mount"));
    }

    private List<CheckLine> hosts() {
        return List.of(
                each(
                        "clocks",
                        node -> node.values("windlass_clock_offset_seconds")
                                .allMatch(offset -> Math.abs(offset) <= CLOCK_SECONDS_MAX),
                        "a peer's clock is unknown or over 0.25 s off: connect all nodes, and run NTP on each"),
                each(
                        "time",
                        node -> node.values("windlass_log_ahead_seconds").allMatch(ahead -> ahead <= AHEAD_SECONDS_MAX),
                        "the log has events from the future: run NTP, then wait, or restore a backup made before them"),
                each(
                        "disk",
                        node -> node.max("disk_free_bytes") >= FREE_DISK_MIN * node.max("disk_total_bytes"),
                        "less than a fifth is free: enlarge the volume, or delete data"),
                each(
                        "memory",
                        node -> node.values("windlass_memory_utilization").noneMatch(used -> used > USED_MEMORY_MAX),
                        "data fills over half of its room: raise the heap, or delete what /v1/info lists as largest"));
    }

    private static boolean seesAllReplicas(NodeFacts node) {
        List<JsonObject> partitions = ApiForms.objects(node.cluster(), "partitions");
        return !partitions.isEmpty()
                && ApiForms.objects(node.cluster(), "switched_off").stream()
                        .allMatch(one -> one.getJsonArray("holders").size() >= REPLICAS_MIN)
                && partitions.stream()
                        .allMatch(one -> one.getString("leader") != null
                                && one.getJsonArray("replicas").size() >= REPLICAS_MIN
                                && one.getJsonArray("missing").isEmpty());
    }

    private double newest(String meter) {
        return nodes.stream().flatMapToDouble(node -> node.values(meter)).max().orElse(0);
    }

    private CheckLine each(String name, Predicate<NodeFacts> passes, String remedy) {
        return new CheckLine(
                name,
                nodes.stream().filter(passes.negate()).map(NodeFacts::name).toList(),
                remedy);
    }
}
