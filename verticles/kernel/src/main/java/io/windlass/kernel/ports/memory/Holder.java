package io.windlass.kernel.ports.memory;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The owner of some memory within one system, such as a topic. Data without such an owner is held by its tenant.
 *
 * @param name empty for a tenant
 */
public record Holder(int tenant, Kind kind, String name) {
    static final Kind TENANT = new Kind("tenant", "delete data");

    /**
     * A kind of holder.
     *
     * @param word its name in messages, such as {@code topic}
     * @param remedy the action that frees its memory, such as {@code purge it}
     */
    public record Kind(String word, String remedy) {
        public Holder of(int tenant, String name) {
            return new Holder(tenant, this, name);
        }
    }

    /** The tenant itself. */
    public static Holder of(int tenant) {
        return TENANT.of(tenant, "");
    }

    /** The tenant itself, if there is one. */
    public static Optional<Holder> of(OptionalInt tenant) {
        return tenant.isPresent() ? Optional.of(of(tenant.getAsInt())) : Optional.empty();
    }

    String describe() {
        return kind.equals(TENANT) ? "tenant " + Integer.toUnsignedString(tenant) : kind.word + " \"" + name + "\"";
    }
}
