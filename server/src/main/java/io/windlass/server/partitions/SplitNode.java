package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** The node as its {@link SplitDriver} uses it. Tasks run and futures complete on the driver's loop. */
public interface SplitNode extends Executor {
    /** Has the leader of a partition decide a command. */
    Future<Reply> submit(int partition, Command<Formats> command);

    /** Tells all nodes. One that misses a notice follows later. */
    Future<?> tell(SplitNotice notice);

    Future<?> timer(long millis);

    /** Fails if {@code end} comes before the result of {@code work}. */
    static <T> Future<T> until(Future<?> end, Future<T> work) {
        Promise<T> first = Promise.promise();
        work.onComplete(result -> first.tryComplete(result), first::tryFail);
        end.onComplete(due -> first.tryFail(new TimeoutException()));
        return first.future();
    }
}
