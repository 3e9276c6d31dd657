package io.windlass.kernel.ports.memory;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The holders of one system, and the rule that admits their writes: a holder may grow to eight times the memory that is
 * still free. So the largest holder stops first, and always leaves room for smaller ones. Switches share their packet
 * buffers by this rule, which is known as dynamic thresholds.
 *
 * <p>Many small holders are bounded as a sum: those of a tenant by 16 times the free memory, and those of the system by
 * 32 times. A large holder adds only the size of a small one to these sums, so several of them refuse no bystander.
 * A {@link Growth#CHANGE} is admitted up to eight times each bound. Any thread.
 */
public final class SystemMemory {
    static final int HOLDER_FACTOR = 8;

    private static final int TENANT_FACTOR = 16;
    private static final int SYSTEM_FACTOR = 32;
    private static final int CHANGE_FACTOR = 8;

    /** A holder below this fraction of its part's limit is small, and may always finish its work. */
    private static final int SMALL_HOLDER = 64;

    /** A holder below this fraction of its tenant's bytes in the system is listed with the tenant. */
    private static final int LISTED_HOLDER = 32;

    private static final String OTHERS_REMEDY = "delete data of the largest holders, which GET /v1/info lists";
    private static final double MEGABYTE = 1e6;

    /** Systems keep a few rows of their own under this tenant, which no operator can free. */
    private static final int HIDDEN_TENANT = -1;

    private final String name;
    private final PartMemory part;
    private final Map<Holder, Long> holders = new ConcurrentHashMap<>();
    private final Map<Integer, Long> tenants = new ConcurrentHashMap<>();
    private final AtomicLong total = new AtomicLong();

    SystemMemory(String name, PartMemory part) {
        this.name = name;
        this.part = part;
    }

    public PartMemory part() {
        return part;
    }

    /** Counts lasting bytes in the part and for {@code holder}; negative ones are released. */
    public void charge(Holder holder, long bytes) {
        part.hold(bytes);
        attribute(Optional.of(holder), bytes);
    }

    /** Names the holder of bytes that the part {@linkplain PartMemory#hold holds} already. */
    public void attribute(Optional<Holder> holder, long bytes) {
        if (holder.isEmpty() || bytes == 0) {
            total.addAndGet(bytes);
            return;
        }
        long now = Objects.requireNonNullElse(holders.merge(holder.get(), bytes, SystemMemory::sumUnlessZero), 0L);
        long small = part.limit() / SMALL_HOLDER;
        long summed = Math.min(now, small) - Math.min(now - bytes, small);
        if (summed != 0) {
            total.addAndGet(summed);
            tenants.merge(holder.get().tenant(), summed, SystemMemory::sumUnlessZero);
        }
        part.attribute(holder.get().tenant(), bytes);
    }

    private static Long sumUnlessZero(Long before, Long added) {
        return before + added == 0 ? null : Long.valueOf(before + added);
    }

    public long bytesOf(Holder holder) {
        return holders.getOrDefault(holder, 0L);
    }

    /** The reason and the remedy if a write is refused. It names no holder of another tenant. */
    public Optional<String> refusal(Optional<Holder> holder, Growth growth, FreeMemory elsewhere) {
        if (growth == Growth.NONE || growth == Growth.BOUNDED) {
            return part.isOverrun() || (growth == Growth.BOUNDED && part.isPoolOverdrawn())
                    ? Optional.of(ofSystem(FreeMemory.UNLIMITED))
                    : Optional.empty();
        }
        double free = part.free(elsewhere);
        double room = growth == Growth.CHANGE ? (free + part.overdraft()) * CHANGE_FACTOR : free;
        if (holder.isPresent()) {
            Holder one = holder.get();
            long ofTenant = tenants.getOrDefault(one.tenant(), 0L);
            if (bytesOf(one) > holderBound(room, growth, elsewhere)) {
                return Optional.of(ofHolder(one, bytesOf(one), elsewhere));
            }
            if (ofTenant > Math.max(0, TENANT_FACTOR * room)) {
                String effect = Holder.of(one.tenant()).describe() + " cannot grow in " + name;
                return Optional.of(part.describeShortage(effect, OTHERS_REMEDY, elsewhere));
            }
        }
        return total.get() >= SYSTEM_FACTOR * room
                ? Optional.of(ofSystem(elsewhere))
                : holder.flatMap(one -> part.tenantRefusal(one.tenant(), growth));
    }

    /** Each further large holder would take eight ninths of the rest, so all of them leave the margin to tiny ones. */
    private double holderBound(double room, Growth growth, FreeMemory elsewhere) {
        double factor = growth == Growth.CHANGE ? CHANGE_FACTOR : 1;
        double margin = part.margin(elsewhere);
        double tiny = Math.min(margin * factor / HOLDER_FACTOR, HOLDER_FACTOR * room);
        double large = HOLDER_FACTOR * (factor * part.free(elsewhere) - margin);
        return Math.max(0, Math.max(tiny, large));
    }

    /** Whether {@code holder} may add rows on its way to freeing others, as a poll does. */
    public boolean hasReserve(Optional<Holder> holder, FreeMemory elsewhere) {
        double free = part.free(elsewhere);
        long ofTenant =
                holder.map(one -> tenants.getOrDefault(one.tenant(), 0L)).orElse(0L);
        return free > -part.limit() / 8.0
                && !part.isPoolOverdrawn()
                && ofTenant <= Math.max(TENANT_FACTOR * CHANGE_FACTOR * free, part.limit() / 4.0)
                && holder.map(this::bytesOf).orElse(0L)
                        <= Math.max(holderBound(free, Growth.NEW_ITEM, elsewhere), (double) part.limit() / SMALL_HOLDER)
                && holder.flatMap(one -> part.tenantRefusal(one.tenant(), Growth.CHANGE))
                        .isEmpty();
    }

    /** The reason why some holder cannot grow on this node, without its name. */
    public Optional<String> shortage() {
        return shortage(FreeMemory.UNLIMITED);
    }

    /** The same for data that other nodes must store too. */
    public Optional<String> shortage(FreeMemory elsewhere) {
        double free = part.free(elsewhere);
        boolean isRefusing = part.isShort(elsewhere)
                && (total.get() >= SYSTEM_FACTOR * free
                        || tenants.values().stream().anyMatch(bytes -> bytes > TENANT_FACTOR * free)
                        || holders.values().stream()
                                .anyMatch(bytes -> bytes > holderBound(free, Growth.NEW_ITEM, elsewhere)));
        return isRefusing ? Optional.of(ofSystem(elsewhere)) : Optional.empty();
    }

    Stream<Holding> holdings() {
        Map<Holder, Long> all = new HashMap<>(holders);
        all.entrySet().removeIf(one -> one.getKey().tenant() == HIDDEN_TENANT && one.getValue() < MEGABYTE);
        Map<Integer, Long> sums = new HashMap<>();
        all.forEach((holder, bytes) -> sums.merge(holder.tenant(), bytes, Long::sum));
        Map<Holder, Long> listed = new HashMap<>();
        all.forEach((holder, bytes) -> listed.merge(
                bytes < sums.get(holder.tenant()) / LISTED_HOLDER ? Holder.of(holder.tenant()) : holder,
                bytes,
                Long::sum));
        return listed.entrySet().stream().map(one -> new Holding(name, one.getKey(), one.getValue()));
    }

    private String ofHolder(Holder holder, long bytes, FreeMemory elsewhere) {
        String size = String.format(Locale.ROOT, "%.1f MB", bytes / MEGABYTE);
        return part.describeShortage(
                holder.describe() + " cannot grow beyond its " + size + " in " + name,
                part.isMainCause(bytes, elsewhere) ? holder.kind().remedy() : OTHERS_REMEDY,
                elsewhere);
    }

    private String ofSystem(FreeMemory elsewhere) {
        return part.describeShortage("the largest holders in " + name + " cannot grow", OTHERS_REMEDY, elsewhere);
    }
}
