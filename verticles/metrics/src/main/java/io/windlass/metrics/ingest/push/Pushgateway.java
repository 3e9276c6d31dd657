package io.windlass.metrics.ingest.push;

import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alertstore.PushGroup;
import io.windlass.metrics.alertstore.PushLookup;
import io.windlass.metrics.alertstore.PushedGroups;
import io.windlass.metrics.alertstore.PushedGroups.Stored;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes pushed groups on the log, and writes their values as samples. Thread-safe; its callers
 * are workers, which may wait.
 *
 * <p>A change takes the time of its samples after its commit, and a refresh before its read. So a
 * refresh that has read a group before its deletion cannot follow the stale markers.
 */
public final class Pushgateway {
    private static final Logger LOG = LoggerFactory.getLogger(Pushgateway.class);

    private static final int STRIPES = 64;
    private static final int ATTEMPTS = 5;
    private static final int PAGE_GROUPS = 200;
    private static final int TOO_MANY = 422;

    /** The memory of the objects for a character of a group's JSON. */
    private static final int EXPANSION = 8;

    private final Entries entries;
    private final RemoteWrite write;
    private final LongSupplier clock;
    private final List<Stripe> stripes =
            Stream.generate(Stripe::new).limit(STRIPES).toList();

    /** The keys of each tenant's groups, while this node takes all pushes. */
    private final Map<Integer, SoftReference<Set<GroupingKey>>> keys = new ConcurrentHashMap<>();

    /** Orders the changes of some groups, and gives each a later time than the last. */
    private static final class Stripe {
        private long lastMillis;
    }

    /**
     * A page of the groups of a tenant.
     *
     * @param next the start of the next page
     */
    public record Listed(List<PushedGroup> groups, Optional<Long> next) {}

    public Pushgateway(Entries entries, RemoteWrite write, LongSupplier clock) {
        this.entries = entries;
        this.write = write;
        this.clock = clock;
    }

    /**
     * Stores a push. A refused one only sets the time of the group's last failure.
     *
     * @param type the header {@code Content-Type} in lower case
     * @param isWhole whether it replaces all metrics of the group, or only those of its names
     * @return the reason if the group is kept, but some of its series have no room
     * @throws WireException if the push is refused
     */
    public Optional<String> push(int tenant, GroupingKey key, byte[] body, String type, boolean isWhole)
            throws IOException {
        try (Arrival arrival = write.arrival(tenant)) {
            arrival.take(body.length + (long) EXPANSION * Math.min(body.length, 1 << 20));
            Map<String, PushedGroup.Family> pushed = PushBody.read(key, body, type, arrival);
            refuseShared(tenant, key, pushed);
            return change(tenant, key, old -> old.with(pushed, isWhole, clock.getAsLong()));
        } catch (WireException refused) {
            change(tenant, key, old -> old.failedAt(clock.getAsLong()));
            throw refused;
        }
    }

    /** Refuses a series that another group has, since the two values would alternate. */
    private void refuseShared(int tenant, GroupingKey key, Map<String, PushedGroup.Family> pushed) throws IOException {
        Set<Labels> series = new HashSet<>();
        pushed.values().forEach(family -> family.values().forEach(one -> series.add(Labels.of(one.labels()))));
        for (GroupingKey other : keys(tenant)) {
            if (other.overlaps(key) && series.stream().anyMatch(other::covers)) {
                for (Stored group : find(new PushedGroups.Id(tenant, other.hash()))) {
                    for (Labels labels :
                            PushedGroup.read(group.pieces()).samples().keySet()) {
                        if (series.contains(labels)) {
                            throw new WireException("the group " + other.path() + " has the series " + labels
                                    + " too: delete that group, or add a label");
                        }
                    }
                }
            }
        }
    }

    private List<Stored> find(PushedGroups.Id id) {
        return entries.lookUp(id.tenant(), new PushLookup.OneGroup(id)).all();
    }

    private Optional<Set<GroupingKey>> knownKeys(int tenant) {
        return Optional.ofNullable(keys.get(tenant)).map(SoftReference::get);
    }

    private Set<GroupingKey> keys(int tenant) throws IOException {
        synchronized (keys) {
            Optional<Set<GroupingKey>> known = knownKeys(tenant);
            if (known.isPresent()) {
                return known.get();
            }
            Set<GroupingKey> all = ConcurrentHashMap.newKeySet();
            for (Optional<Long> next = Optional.of(0L); next.isPresent(); ) {
                Listed page = list(tenant, next.get(), PAGE_GROUPS);
                page.groups().forEach(group -> all.add(group.key()));
                next = page.next();
            }
            keys.put(tenant, new SoftReference<>(all));
            return all;
        }
    }

    /** Notes that another node takes the pushes. */
    void handOver() {
        keys.clear();
    }

    /** Deletes a group, if it exists, and ends its series. */
    public void delete(int tenant, GroupingKey key) throws IOException {
        try {
            replace(tenant, key, old -> Optional.empty());
        } catch (NoRoomException full) {
            LOG.warn("the series of {} end without stale markers: {}", key.path(), "" + full);
        }
    }

    private Optional<String> change(int tenant, GroupingKey key, UnaryOperator<PushedGroup> edit) throws IOException {
        return replace(tenant, key, old -> Optional.of(edit.apply(old.orElse(PushedGroup.empty(key)))));
    }

    private Optional<String> replace(int tenant, GroupingKey key, UnaryOperator<Optional<PushedGroup>> edit)
            throws IOException {
        PushedGroups.Id id = new PushedGroups.Id(tenant, key.hash());
        Stripe stripe = stripes.get(Math.floorMod(id.hashCode(), STRIPES));
        synchronized (stripe) {
            for (int i = 0; i < ATTEMPTS; i++) {
                List<Stored> found = find(id);
                Optional<PushedGroup> old = found.isEmpty()
                        ? Optional.empty()
                        : Optional.of(PushedGroup.read(found.get(0).pieces()));
                Optional<PushedGroup> next = edit.apply(old);
                if (old.isEmpty() && next.isEmpty()) {
                    return Optional.empty();
                }
                Map<Labels, Double> samples = new HashMap<>();
                old.ifPresent(one -> one.samples().keySet().forEach(of -> samples.put(of, Series.STALE_MARKER)));
                next.ifPresent(one -> samples.putAll(one.samples()));
                long revision = found.isEmpty() ? 0 : found.get(0).revision();
                List<String> text = next.isEmpty() ? List.of() : next.get().pieces();
                if (commit(new PushGroup(tenant, id.key(), revision, text))) {
                    knownKeys(tenant)
                            .ifPresent(all -> next.ifPresentOrElse(one -> all.add(key), () -> all.remove(key)));
                    stripe.lastMillis = Math.max(clock.getAsLong(), stripe.lastMillis + 1);
                    next.ifPresent(one -> describe(tenant, one));
                    return store(tenant, samples, stripe.lastMillis);
                }
            }
        }
        throw AlertingException.unavailable("the group changes too quickly: try again");
    }

    private boolean commit(PushGroup push) {
        try {
            return entries.push(push);
        } catch (AlertingException refused) {
            if (refused.status() != TOO_MANY) {
                throw refused;
            }
            throw AlertingException.invalid(
                    "a tenant may have " + PushedGroups.GROUPS_MAX + " pushed groups with 16 MiB in all: delete some");
        }
    }

    private void describe(int tenant, PushedGroup group) {
        group.families()
                .forEach((name, family) ->
                        write.describe(tenant, name, new MetricMetadata.Entry(family.type(), family.help(), "")));
    }

    private Optional<String> store(int tenant, Map<Labels, Double> samples, long timeMillis) throws IOException {
        return write.store(
                        tenant,
                        Arrival.uncounted(),
                        batch -> samples.forEach((labels, value) -> {
                            batch.series(labels);
                            batch.add(timeMillis, value);
                        }))
                .reason();
    }

    /** Lists the groups of a tenant, oldest first, from the cursor {@code from}, at first 0. */
    public Listed list(int tenant, long from, int limit) throws IOException {
        long first = PushedGroups.firstPlace(tenant);
        long last = first + Integer.toUnsignedLong(-1);
        List<Stored> page = page(first + from, last, Math.min(limit, PAGE_GROUPS));
        List<PushedGroup> groups = new ArrayList<>();
        long next = first + from;
        for (Stored one : page) {
            groups.add(PushedGroup.read(one.pieces()));
            next = one.place() + 1;
        }
        boolean hasMore = !page(next, last, 1).isEmpty();
        return new Listed(groups, hasMore ? Optional.of(next - first) : Optional.empty());
    }

    private List<Stored> page(long from, long to, int limit) {
        return entries.lookUp(0, new PushLookup.GroupsBetween(from, to, limit)).all();
    }

    /** Writes a sample of each series of each group of all tenants. */
    public void refresh() throws IOException {
        long from = Long.MIN_VALUE;
        List<Stored> page;
        do {
            long timeMillis = clock.getAsLong() - 1;
            page = page(from, Long.MAX_VALUE, PAGE_GROUPS);
            for (Stored one : page) {
                from = one.place() + 1;
                refresh(one.tenant(), PushedGroup.read(one.pieces()), timeMillis);
            }
        } while (!page.isEmpty());
    }

    private void refresh(int tenant, PushedGroup group, long timeMillis) throws IOException {
        try {
            describe(tenant, group);
            store(tenant, group.samples(), timeMillis);
        } catch (NoRoomException | WireException refused) {
            LOG.debug("the group {} gets no samples: {}", group.key().path(), "" + refused);
        }
    }
}
