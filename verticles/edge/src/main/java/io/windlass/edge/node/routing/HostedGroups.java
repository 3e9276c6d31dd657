package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable.KeyLayout;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The partitions of a node by group. Requests wait while a group splits. A missing group is created by its first write.
 * The request waits with a timeout, because creating a group needs all nodes of the cluster. Any thread.
 */
final class HostedGroups {
    private static final long WAIT_MILLIS = 10_000;
    private static final int WAITING_MAX = 1_000;
    private static final int HELD_MAX = 32_768;

    /** Each search reads a file of every node. */
    static final int SEARCHES_MAX = 16_384;

    private final Vertx vertx;
    private final TaskLimit searches = new TaskLimit(SEARCHES_MAX);
    private final List<PartitionVerticle> expected = new CopyOnWriteArrayList<>();
    private final Set<Early> waiting = new LinkedHashSet<>();
    private final Map<String, Integer> needed = new ConcurrentHashMap<>();
    private volatile Map<String, HostedGroup> groups = Map.of();
    private volatile Set<String> held = Set.of();
    private volatile GroupFounder founder = group -> {};
    private volatile boolean spreadsKeys;

    /** A request waiting for its group; one of its two actions runs on the caller's loop. */
    private record Early(String group, Mailbox<Runnable> home, Runnable again, Runnable refusal) {}

    HostedGroups(Vertx vertx) {
        this.vertx = vertx;
    }

    /** See {@link GroupFounder#unfounded}. */
    Future<List<Integer>> unfounded(String group) {
        return searches.tryStart(() -> founder.unfounded(group)).orElseGet(() -> {
            Shed.QUERIES.add();
            return Future.failedFuture("too many requests look for the partition group " + group + ": try again later");
        });
    }

    void whenMissing(GroupFounder newFounder) {
        founder = newFounder;
    }

    /** Partitions that begin with those of the hosted group are added to it. */
    synchronized void host(String group, List<PartitionVerticle> partitions, int wholeFrom) {
        Map<String, HostedGroup> more = new HashMap<>(groups);
        HostedGroup before = groups.getOrDefault(group, HostedGroup.NONE);
        boolean isGrown = before.partitions().contains(partitions.get(0));
        more.put(group, HostedGroup.of(partitions, isGrown ? before.founded() : partitions.size(), wholeFrom));
        groups = Map.copyOf(more);
        expected.removeIf(PartitionVerticle::hasEnded);
        if (partitions.size() >= needed(group)) {
            release(group);
        }
    }

    /** Holds the group of a partition until it has {@code count} partitions here. */
    synchronized void require(int partition, int count) {
        expected.stream()
                .map(PartitionVerticle::settings)
                .filter(one -> one.number() == partition)
                .map(PartitionSettings::group)
                .forEach(group -> {
                    needed.merge(group, count, Math::max);
                    if (groups.getOrDefault(group, HostedGroup.NONE)
                                    .partitions()
                                    .size()
                            < count) {
                        hold(group);
                    }
                });
    }

    /** The number of partitions that a group is known to use; 0 unless it has gained some. */
    int needed(String group) {
        return needed.getOrDefault(group, 0);
    }

    /** Lets new requests to a group wait until {@link #release}, or until it is hosted again. */
    synchronized void hold(String group) {
        held = Stream.concat(held.stream(), Stream.of(group)).collect(Collectors.toUnmodifiableSet());
    }

    synchronized void release(String group) {
        held = held.stream().filter(one -> !one.equals(group)).collect(Collectors.toUnmodifiableSet());
        for (Early early : List.copyOf(waiting)) {
            if (early.group.equals(group) && waiting.remove(early)) {
                early.home.put(early.again);
            }
        }
    }

    /** The partitions of all existing groups. */
    List<PartitionVerticle> all() {
        return groups.values().stream()
                .flatMap(group -> group.partitions().stream())
                .toList();
    }

    /** The partition with a number, if its group exists. */
    Optional<PartitionVerticle> numbered(int number) {
        return all().stream().filter(one -> one.settings().number() == number).findFirst();
    }

    /** The partitions of a feature, in order of number; none if its group is not there. */
    List<PartitionVerticle> of(Feature<?> feature) {
        return home(feature).partitions();
    }

    void spreadKeys(boolean isWanted) {
        spreadsKeys = isWanted;
    }

    KeyLayout keyLayout(String group) {
        if (spreadsKeys) {
            return KeyLayout.SPREAD;
        }
        return groups.getOrDefault(group, HostedGroup.NONE).partitions().size() == 1 && !held.contains(group)
                ? KeyLayout.ONE_PARTITION
                : KeyLayout.ANY_PARTITIONS;
    }

    /** Whether requests to a group need not wait. */
    boolean isServed(String group) {
        return groups.containsKey(group) && !held.contains(group);
    }

    /** Whether this node has no command of a group in flight. */
    boolean isIdle(String group) {
        return groups.getOrDefault(group, HostedGroup.NONE).admission().isIdle();
    }

    /** The group that a feature lives in, or {@link HostedGroup#NONE}. */
    HostedGroup home(Feature<?> feature) {
        return named(feature.group());
    }

    /** Whether the group of a feature refuses a request for lack of room. The refusal is counted. */
    boolean isFull(Feature<?> feature, boolean isBatch) {
        HostedGroup group = home(feature);
        boolean isFull = group.isThere()
                && (isBatch
                        ? group.admission().isFullForBatches()
                        : group.admission().isFull());
        if (isFull) {
            Shed.COMMANDS.add();
        }
        return isFull;
    }

    HostedGroup named(String group) {
        return groups.getOrDefault(group, HostedGroup.NONE);
    }

    /**
     * The group of a partition, or {@link HostedGroup#NONE}. The format feature has no group of its
     * own and lives in every partition.
     */
    HostedGroup hosting(PartitionVerticle partition) {
        return groups.values().stream()
                .filter(group -> group.partitions().contains(partition))
                .findFirst()
                .orElse(HostedGroup.NONE);
    }

    /** Adapts {@code intent} to the number of partitions in the feature's group. */
    <S> Verb.Intent<S> locate(Feature<S> feature, Verb.Intent<S> intent) {
        List<PartitionVerticle> partitions = of(feature);
        return partitions.size() < 2
                ? intent
                : intent.in(partitions.size(), partitions.get(0).settings().number());
    }

    /** The partition of a route; empty if its ids live in several. */
    Optional<PartitionVerticle> find(Feature<?> feature, Route route) {
        HostedGroup group = home(feature);
        OptionalInt index = group.index(route);
        return index.isPresent() ? Optional.of(group.partitions().get(index.getAsInt())) : Optional.empty();
    }

    /**
     * Returns true if the request must wait for its group to be created. Then {@code again} runs
     * once the group exists, or {@code refusal} after a timeout or if too many requests are
     * waiting.
     */
    boolean isFounding(Feature<?> feature, Mailbox<Runnable> home, Runnable again, Runnable refusal) {
        if (isServed(feature.group())) {
            return false;
        }
        if (outage(feature).isPresent()) {
            home.put(refusal);
            return true;
        }
        Early early = new Early(feature.group(), home, again, refusal);
        if (!await(early)) {
            return false;
        }
        founder.found(feature.group());
        vertx.setTimer(WAIT_MILLIS, timer -> giveUp(early));
        return true;
    }

    /** Queues or refuses the request; returns false if the group now exists. */
    private synchronized boolean await(Early early) {
        if (isServed(early.group)) {
            return false;
        }
        if (waiting.size() < (held.isEmpty() ? WAITING_MAX : HELD_MAX)) {
            waiting.add(early);
        } else {
            early.home.put(early.refusal);
        }
        return true;
    }

    private synchronized void giveUp(Early early) {
        if (waiting.remove(early)) {
            early.home.put(early.refusal);
        }
    }

    void expect(PartitionVerticle partition) {
        expected.add(partition);
    }

    /** The refusal while the group of a feature does not serve. */
    Reply starting(Feature<?> feature) {
        return held.contains(feature.group())
                ? Reply.of(Unavailable.SPLITTING)
                : outage(feature)
                        .map(reason -> Reply.of(new Unavailable(Unavailable.Reason.NO_LEADER, reason)))
                        .orElseGet(NodeReplies::starting);
    }

    Optional<String> outage(Feature<?> feature) {
        return expected.stream()
                .filter(one -> one.settings().group().equals(feature.group()))
                .flatMap(one -> one.outage().stream())
                .findFirst();
    }
}
