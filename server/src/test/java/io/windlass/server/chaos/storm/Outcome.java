package io.windlass.server.chaos.storm;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of one storm.
 *
 * @param capacity the useful answers a second with patient clients: the better of before and after the storm
 * @param offered the requests a second in the storm
 * @param useful the answers a second that were successes, and came in time
 * @param recovery the time after the storm until a new client has its first answers
 * @param surplusCents the balance of the workload's account, less what its requests have paid
 */
record Outcome(
        String name,
        boolean hasRestart,
        double capacity,
        double offered,
        double useful,
        Duration recovery,
        long elections,
        long surplusCents,
        Map<String, Long> failures,
        Bystander.Experience bystander) {

    private static final double USEFUL_MIN = 0.5;
    private static final Duration RECOVERY_MAX = Duration.ofSeconds(10);

    String line() {
        return String.format(
                Locale.ROOT,
                "workload=%s%s capacity=%.0f offered=%.1f useful=%.2f recovery_s=%.1f elections=%d"
                        + " bystander_refused=%d bystander_longest_ms=%d failures=%s",
                name,
                hasRestart ? "+restart" : "",
                capacity,
                offered / capacity,
                useful / capacity,
                recovery.toMillis() / 1e3,
                elections,
                bystander.refusals().size(),
                bystander.longestMillis(),
                failures);
    }

    /** The floors that it misses. A restart causes elections, takes capacity, and may cost the bystander a retry. */
    List<String> misses() {
        List<String> misses = new ArrayList<>();
        if (recovery.compareTo(RECOVERY_MAX) > 0) {
            misses.add("the node took more than " + RECOVERY_MAX.toSeconds() + " s to recover");
        }
        if (!hasRestart && useful < USEFUL_MIN * capacity) {
            misses.add("less than half of the capacity was useful");
        }
        if (!hasRestart && elections > 0) {
            misses.add("the load caused elections");
        }
        if (!hasRestart) {
            bystander.refusals().stream().distinct().forEach(misses::add);
        }
        return misses.stream().map(miss -> name + ": " + miss).toList();
    }
}
