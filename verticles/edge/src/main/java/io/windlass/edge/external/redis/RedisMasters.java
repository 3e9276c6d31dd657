package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The connections to the masters of a Redis Cluster, or to a single server. Requests follow their slots as the "Redis
 * cluster specification" describes. All connections close when one does or the masters change. Any thread.
 *
 * <p>The cluster mode of the Vert.x client takes a pipeline for one slot only, and does not show who has a
 * subscription.
 */
final class RedisMasters {
    private static final int SLOTS = 16_384;
    private static final int REDIRECTS_MAX = 5;
    private static final Pattern RUN_ID = Pattern.compile("run_id:(\\w+)");

    private final Vertx vertx;
    private final RedisSettings seed;
    private final RedisSettings[] owners = new RedisSettings[SLOTS];
    private final Map<RedisSettings, Future<RedisLine>> lines = new ConcurrentHashMap<>();

    /** Empty for a single server. */
    private volatile Set<RedisSettings> masters = Set.of();

    private volatile String epoch = "";
    private volatile boolean isClosed;

    /** A request, and the key that chooses its master. */
    record Keyed(String key, Request request) {
        static Keyed of(Command command, String key, Object... arguments) {
            return new Keyed(key, Request.cmd(command).arg(key)).with(arguments);
        }

        Keyed with(Object... arguments) {
            for (Object argument : arguments) {
                request.arg(argument.toString());
            }
            return this;
        }
    }

    private RedisMasters(Vertx vertx, RedisSettings seed) {
        this.vertx = vertx;
        this.seed = seed;
        Arrays.fill(owners, seed);
    }

    /** Connects to a server, and to all masters if it belongs to a cluster. */
    static Future<RedisMasters> open(Vertx vertx, RedisSettings seed) {
        RedisMasters all = new RedisMasters(vertx, seed);
        return all.line(seed)
                .compose(line -> all.readSlots()
                        .recover(problem -> RedisLine.isRefusal(problem)
                                ? Future.succeededFuture(Set.of())
                                : Future.failedFuture(problem)))
                .compose(all::identify)
                .onFailure(problem -> all.close());
    }

    private Future<RedisMasters> identify(Set<RedisSettings> found) {
        masters = found;
        return join(found.stream()
                        .map(master -> ask(master, Request.cmd(Command.INFO).arg("server"))))
                .map(infos -> {
                    List<String> runs = RUN_ID.matcher(infos.toString())
                            .results()
                            .map(id -> id.group(1))
                            .sorted()
                            .toList();
                    epoch = runs.isEmpty() ? "" : "/" + Integer.toHexString(runs.hashCode());
                    return this;
                });
    }

    private Future<Set<RedisSettings>> readSlots() {
        return ask(seed, Request.cmd(Command.CLUSTER).arg("SLOTS")).map(this::assign);
    }

    private synchronized Set<RedisSettings> assign(Response ranges) {
        Set<RedisSettings> found = new HashSet<>();
        for (Response range : ranges) {
            Response node = range.get(2);
            RedisSettings master =
                    seed.at(Objects.toString(node.get(0), ""), node.get(1).toString());
            Arrays.fill(owners, range.get(0).toInteger(), range.get(1).toInteger() + 1, master);
            found.add(master);
        }
        return found;
    }

    Set<RedisSettings> masters() {
        return masters;
    }

    /**
     * The key of a partition's last mirrored sequence. A master that restarts or fails over may lose scores while
     * another keeps this key, so in a cluster its name changes with the processes of the masters.
     */
    String position(int partition) {
        return seed.prefix() + "partition/" + partition + epoch;
    }

    /** The key of the sorted set that lists the fully mirrored partitions. */
    String complete() {
        return seed.prefix() + "complete" + epoch;
    }

    /** Checks that all servers respond, and learns of slots that have moved. */
    Future<?> check() {
        Future<?> checked = join(lines.values().stream().map(line -> line.compose(RedisLine::check)));
        return masters.isEmpty()
                ? checked
                : checked.transform(any -> readSlots()).onSuccess(found -> {
                    if (!found.equals(masters)) {
                        close();
                    }
                });
    }

    boolean isClosed() {
        return isClosed || lines.values().stream().anyMatch(RedisLine::isLost);
    }

    void close() {
        isClosed = true;
        lines.values().forEach(line -> line.onSuccess(RedisLine::close));
    }

    /** The master of a key or a sharded channel. */
    synchronized RedisSettings owner(String key) {
        return owners[slot(key)];
    }

    /** The reply to a request; a reply that is an error fails the future. */
    Future<Response> send(Keyed keyed) {
        return follow(ask(owner(keyed.key), keyed.request), keyed, REDIRECTS_MAX);
    }

    /** Sends a pipeline. No slot changes its owner meanwhile, so the requests for one key stay in order. */
    synchronized Future<List<Response>> send(List<Keyed> requests) {
        return masters.isEmpty()
                ? line(seed)
                        .compose(line ->
                                line.send(requests.stream().map(Keyed::request).toList()))
                : join(requests.stream().map(this::send));
    }

    private Future<Response> follow(Future<Response> reply, Keyed keyed, int redirectsLeft) {
        return reply.recover(problem -> {
            Matcher redirect = RedisLine.REDIRECT.matcher(problem.toString());
            if (redirectsLeft == 0 || masters.isEmpty() || !redirect.find()) {
                return Future.failedFuture(problem);
            }
            // ASKING does no harm after MOVED, and the next check learns the new owner.
            Future<Response> again = line(seed.at(redirect.group(1), redirect.group(2)))
                    .compose(line -> line.send(List.of(Request.cmd(Command.ASKING), keyed.request)))
                    .map(replies -> replies.get(1));
            return follow(again, keyed, redirectsLeft - 1);
        });
    }

    private Future<Response> ask(RedisSettings server, Request request) {
        return line(server).compose(line -> line.send(request));
    }

    private Future<RedisLine> line(RedisSettings server) {
        return isClosed
                ? Future.failedFuture("the connection is closed")
                : lines.computeIfAbsent(server, any -> RedisLine.open(vertx, server));
    }

    private static Future<List<Response>> join(Stream<Future<Response>> replies) {
        return Future.join(replies.toList()).map(all -> all.list());
    }

    /** CRC-16/XMODEM of the key, or of its hash tag. */
    private static int slot(String key) {
        int open = key.indexOf('{');
        int close = key.indexOf('}', open);
        String hashed = open >= 0 && close > open + 1 ? key.substring(open + 1, close) : key;
        int crc = 0;
        for (byte next : hashed.getBytes(StandardCharsets.UTF_8)) {
            crc ^= next << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = crc << 1 ^ ((crc & 0x8000) == 0 ? 0 : 0x1021);
            }
        }
        return crc & (SLOTS - 1);
    }
}
