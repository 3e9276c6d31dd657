package io.windlass.edge.external.kafka;

import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * The Kafka cluster behind {@code queue.backend=kafka}. Connects at the first request. Any thread.
 */
public final class KafkaBackend implements RemoteBroker {
    private static final int THREADS = 16;
    private static final int CALLS_MAX = 1_024;

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final KafkaClients clients;
    private final Semaphore room = new Semaphore(CALLS_MAX);
    private final EngineStatus status =
            new EngineStatus("Kafka does not serve the queue", "Kafka serves the queue again");

    /** A backend that has not connected yet. */
    public KafkaBackend(Vertx vertx, KafkaSettings settings) {
        this.vertx = vertx;
        this.workers = vertx.createSharedWorkerExecutor("queue-backend", THREADS);
        this.clients = new KafkaClients(vertx, settings);
    }

    @Override
    public <T> void call(Function<Session, T> work, Consumer<T> onResult, Consumer<Answer> onFailure) {
        if (!room.tryAcquire()) {
            onFailure.accept(new Unavailable(
                    Unavailable.Reason.OVERLOADED, "too many requests wait for Kafka: try again later"));
            return;
        }
        KafkaSession session = new KafkaSession(clients);
        workers.executeBlocking(() -> work.apply(session.inTime()), false).onComplete(result -> {
            room.release();
            if (result.succeeded()) {
                status.succeeded();
                onResult.accept(result.result());
            } else {
                onFailure.accept(answer(result.cause(), session.hasWritten()));
            }
        });
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        vertx.setTimer(Math.max(1, TimeUnit.NANOSECONDS.toMillis(delayNanos)), timer -> task.run());
    }

    /** Closes the connections. */
    public void stop() {
        clients.close();
    }

    private Answer answer(Throwable cause, boolean hasWritten) {
        if (!(cause instanceof KafkaException)) {
            InternalErrors.QUEUE.add(cause);
            return Unavailable.FAILED;
        }
        if (cause instanceof ApiException && !(cause instanceof RetriableException) && !hasWritten) {
            String code =
                    cause instanceof RecordTooLargeException ? Malformed.COMMAND_TOO_LARGE : FieldType.INVALID_FIELD;
            return new Malformed(code, "", "Kafka refuses the request: " + cause.getMessage());
        }
        status.failed(cause);
        return new Unavailable(
                hasWritten ? Unavailable.Reason.OUTCOME_UNKNOWN : Unavailable.Reason.NO_LEADER,
                "the request failed in Kafka: " + cause.getMessage());
    }
}
