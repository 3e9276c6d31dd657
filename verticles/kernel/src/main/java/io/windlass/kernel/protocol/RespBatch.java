package io.windlass.kernel.protocol;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Redis commands of one client that are served together.
 *
 * @param operated the prefixes of the keys on which the client has the right to operate
 * @param watches nothing is served if one of these keys has changed
 */
public record RespBatch(int tenant, List<String> operated, List<WatchedKey> watches, List<Line> lines) {
    /** A command in upper case, and its arguments with one character per byte. */
    public record Line(String name, List<String> arguments) {}

    /** A key with the version that it had after the event at {@code sequence}. */
    public record WatchedKey(String key, long sequence, String version) {}

    /** The answer to a line, and whether its effect belongs into the audit trail. */
    public record Served(Answer answer, boolean isAudited) {}

    /** Plans the batches of a feature. */
    public interface Planner<S> {
        /** Reads and routes a command that may be served outside a batch. */
        Read<Verb.Demand<S>> read(SharedTable.Source edge, RespCommand<S> command, int tenant, List<String> arguments);

        /** Passes on the present version of each key. */
        Plan<S> watch(SharedTable.Source edge, int tenant, List<String> keys, Consumer<WatchedKey> found);

        /**
         * Serves a batch. The answer of the plan stands for all lines that it has not served, and is
         * {@linkplain Answer#isStale stale} if a watched key has changed.
         *
         * @param isTransaction false for a pipeline, in which each line succeeds or fails by itself
         * @param served receives the results by the index of their line
         */
        Plan<S> serve(SharedTable.Source edge, RespBatch batch, boolean isTransaction, Map<Integer, Served> served);
    }

    /** Other lines of the same client. */
    public RespBatch with(List<WatchedKey> otherWatches, List<Line> others) {
        return new RespBatch(tenant, operated, otherWatches, others);
    }
}
