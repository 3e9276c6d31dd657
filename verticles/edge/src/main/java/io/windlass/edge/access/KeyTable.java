package io.windlass.edge.access;

import io.windlass.kernel.endpoint.KeyRing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The keys in force: those of the settings and those on the log. Any thread. */
final class KeyTable {
    private final KeyLog log;
    private final Supplier<Quota> quotas;
    private volatile Version version;

    /** A key with its rate limit. It stays the same object for as long as the key is unchanged. */
    static final class Entry {
        final ApiKey key;
        final Quota quota;
        final boolean isStored;

        private Entry(ApiKey key, Quota quota, boolean isStored) {
            this.isStored = isStored;
            this.key = key;
            this.quota = quota;
        }
    }

    private record Version(List<ApiKey> configured, KeyRing ring, Map<String, Entry> entries) {}

    KeyTable(List<ApiKey> configured, KeyLog log, Supplier<Quota> quotas) {
        this.log = log;
        this.quotas = quotas;
        this.version = merge(configured, KeyRing.EMPTY, Map.of());
    }

    /** Replaces the keys of the settings. */
    synchronized void configure(List<ApiKey> configured) {
        version = merge(configured, version.ring, version.entries);
    }

    /** Whether the settings have no key, so that a request needs none. */
    boolean isOpen() {
        return version.configured.isEmpty();
    }

    Optional<Entry> find(String id) {
        return Optional.ofNullable(current().entries.get(id));
    }

    /** Whether the key of {@code entry} is unchanged. */
    @SuppressWarnings("ReferenceEquality")
    boolean has(Entry entry) {
        return current().entries.get(entry.key.id()) == entry;
    }

    /** Whether tenant 0 has a key with the scope {@code operate}. */
    boolean hasOwner(long nowMillis) {
        return current().entries.values().stream()
                .map(entry -> entry.key.principal())
                .anyMatch(key -> key.isOwner() && nowMillis < key.expiresAtMillis());
    }

    KeyRing ring() {
        return current().ring;
    }

    private Version current() {
        Version known = version;
        return log.ring().orElse(known.ring).number() == known.ring.number() ? known : refresh();
    }

    private synchronized Version refresh() {
        KeyRing ring = log.ring().orElse(version.ring);
        if (ring.number() != version.ring.number()) {
            version = merge(version.configured, ring, version.entries);
        }
        return version;
    }

    private Version merge(List<ApiKey> configured, KeyRing ring, Map<String, Entry> before) {
        Map<String, Entry> entries = new HashMap<>();
        Stream.concat(ring.keys().stream().map(ApiKey::of), configured.stream()).forEach(key -> {
            Entry old = before.get(key.id());
            entries.put(
                    key.id(),
                    old != null && old.key.equals(key) ? old : new Entry(key, quotas.get(), !configured.contains(key)));
        });
        return new Version(List.copyOf(configured), ring, entries);
    }
}
