package io.windlass.edge.access;

/** A caller's rate limit. Any thread. */
public interface Quota {
    /** No rate limit. */
    Quota UNLIMITED = new Quota() {
        @Override
        public long take() {
            return 0;
        }

        @Override
        public void owe(int count) {}
    };

    /**
     * Acquires one permit. Returns 0 on success, otherwise the nanoseconds until one is available.
     */
    long take();

    /**
     * Charges extra permits for an admitted request, even beyond the limit. The debt delays the
     * caller's next request.
     *
     * @param count the number of extra permits, at least 0
     */
    void owe(int count);

    /** Whether a new quota would admit no more than this one. */
    default boolean isUnused() {
        return true;
    }
}
