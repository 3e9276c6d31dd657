package io.windlass.server.simulation.harness;

import java.util.List;
import java.util.Optional;

/**
 * The result of one seed's run.
 *
 * @param hash of everything that happened, the same for the same seed
 * @param nanos virtual time
 * @param events how many were committed
 * @param boots how often a node was started
 * @param failure the violation and how to see it again, empty if there was none
 */
public record Result(long seed, long hash, long nanos, long events, int boots, Optional<String> failure) {

    /**
     * The details that are reported with a violation.
     *
     * @param drawn what the seed had drawn
     * @param faults what had happened by accident
     * @param trace what had happened last
     */
    public record Circumstances(Record drawn, List<String> faults, Trace trace) {
        /** The full report of a failure. */
        public String report(String run, Throwable problem) {
            return report(run, "scripts/simulate --seeds 1 " + run, problem);
        }

        /** The full report of a failure that {@code command} repeats. */
        public String report(String run, String command, Throwable problem) {
            StringBuilder text = new StringBuilder();
            text.append(run.substring(2)).append(": ").append(problem).append('\n');
            Throwable origin = problem.getCause() == null ? problem : problem.getCause();
            for (StackTraceElement line : origin.getStackTrace()) {
                if (line.getClassName().startsWith("io.windlass")) {
                    text.append("    at ").append(line).append('\n');
                }
            }
            text.append("drawn: ").append(drawn).append('\n');
            text.append("faults: ").append(faults).append('\n');
            trace.lines().forEach(line -> text.append("  ").append(line).append('\n'));
            text.append("run it again with: ").append(command);
            return text.toString();
        }
    }
}
