package io.windlass.server.systems;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.access.AuditTrail;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.edge.request.Problem;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings actions into the audit trail, at least once. While the log does not take an action, it waits in a file, since
 * operators must be able to act during an outage. Any thread.
 *
 * <pre>
 *   audit/MILLIS-UUID:  tenant u32 | key id | action | status u16 | crc32c
 * </pre>
 */
final class AuditOutbox implements AuditTrail {
    private static final Logger LOG = LoggerFactory.getLogger(AuditOutbox.class);
    private static final String FOLDER = "audit";
    static final int FILES_MAX = 10_000;
    private static final long RETRY_MILLIS = 1_000;

    /** The longest time for which an answer waits for the log, and then for the disk. */
    private static final long PATIENCE_MILLIS = 3_000;

    /** Leaves room for the time in the record of a late action. */
    private static final int LATE_CHARS_MAX = 450;

    private final Vertx vertx;
    private final Context home;
    private final WorkerExecutor worker;
    private final TaskLimit writes = new TaskLimit(FILES_MAX);
    private final NodeService service;
    private final KeysFeature feature;
    private final Disk disk;
    private final Counter unrecorded;

    /** The files whose first attempt has failed, the oldest first. */
    private final NavigableSet<String> waiting = new ConcurrentSkipListSet<>();

    private record AuditedAction(int tenant, String keyId, String text, int status) {}

    AuditOutbox(Vertx vertx, NodeService service, KeysFeature feature, Disk disk, MeterRegistry registry) {
        this.vertx = vertx;
        this.home = vertx.getOrCreateContext();
        this.worker = vertx.createSharedWorkerExecutor("audit", 1);
        this.service = service;
        this.feature = feature;
        this.disk = disk;
        this.unrecorded = Counter.builder("windlass.audit.unrecorded")
                .description("Actions that are in the node's log in place of the audit trail")
                .register(registry);
    }

    /** Takes over the files of the last run. Call before the ports open. */
    Future<?> start() {
        return vertx.executeBlocking(() -> disk.list(FOLDER)).onSuccess(names -> {
            names.forEach(name -> waiting.add(FOLDER + "/" + name));
            home.runOnContext(now -> pause());
        });
    }

    @Override
    public void record(Principal caller, String text, int status, Runnable then) {
        if (!Context.isOnEventLoopThread()) {
            // A handover ends on the thread of consensus.
            home.runOnContext(now -> record(caller, text, status, then));
            return;
        }
        var action =
                new AuditedAction(caller.tenant(), caller.keyId().isEmpty() ? "jwt" : caller.keyId(), text, status);
        long millis = TimeUnit.NANOSECONDS.toMillis(service.timeNanos());
        Future<Void> logged = submit(action);
        patiently(logged)
                .recover(late -> patiently(keep(action, millis, logged)))
                .onComplete(any -> then.run());
    }

    /** Fails on the calling loop if {@code step} takes too long. */
    private Future<Void> patiently(Future<?> step) {
        Promise<Void> done = Promise.promise();
        long timer = vertx.setTimer(PATIENCE_MILLIS, late -> done.tryFail("it takes too long"));
        step.onComplete(any -> vertx.cancelTimer(timer))
                .onSuccess(any -> done.tryComplete())
                .onFailure(done::tryFail);
        return done.future();
    }

    private Future<Void> submit(AuditedAction action) {
        var plan = feature.recording(action.tenant, action.keyId, action.text, action.status);
        return Future.future(done -> service.run(feature, plan, reply -> {
            if (reply.isAccepted()) {
                done.complete();
            } else {
                done.fail(Problem.of(reply.answer()).detail());
            }
        }));
    }

    /** Writes the file of an action whose first attempt may still succeed. */
    private Future<String> keep(AuditedAction action, long millis, Future<Void> first) {
        return writes.tryStart(() -> worker.executeBlocking(() -> write(action, millis), false))
                .orElseGet(() -> Future.failedFuture(FILES_MAX + " actions wait for the disk"))
                .onSuccess(path -> first.onSuccess(any -> delete(path)).onFailure(why -> waiting.add(path)))
                .onFailure(noFile -> first.onFailure(why -> giveUp(action.toString(), noFile)));
    }

    private String write(AuditedAction action, long millis) throws IOException {
        if (waiting.size() >= FILES_MAX) {
            throw new IOException(FILES_MAX + " actions wait for the log of money");
        }
        StringBuilder text = new StringBuilder();
        action.text.codePoints().limit(LATE_CHARS_MAX).forEach(text::appendCodePoint);
        Sink sink = new Sink(LATE_CHARS_MAX)
                .u32(action.tenant)
                .text(action.keyId)
                .text(text + " (at " + Instant.ofEpochMilli(millis) + ")")
                .u16(action.status);
        String path = FOLDER + "/" + millis + "-" + UUID.randomUUID();
        disk.replace(
                path, sink.u32(Hashes.crc32c(sink.array(), 0, sink.length())).toBytes());
        return path;
    }

    private AuditedAction read(String path) throws IOException {
        FileCheck.ofTrailer(disk, path).finish();
        Source source = new Source(disk.read(path).orElseThrow());
        return new AuditedAction(source.u32(), source.text(), source.text(), source.u16());
    }

    private void pause() {
        vertx.setTimer(RETRY_MILLIS, timer -> resend());
    }

    private void resend() {
        if (waiting.isEmpty()) {
            pause();
            return;
        }
        String path = waiting.first();
        worker.executeBlocking(() -> read(path), false)
                .onFailure(unreadable -> giveUp(path, unreadable))
                .compose(
                        action -> submit(action).onSuccess(any -> delete(path)), unreadable -> Future.succeededFuture())
                .onSuccess(any -> {
                    waiting.remove(path);
                    resend();
                })
                .onFailure(refused -> pause());
    }

    /** A file that stays is recorded again after the next start. */
    private void delete(String path) {
        worker.executeBlocking(
                () -> {
                    disk.unlink(path);
                    return path;
                },
                false);
    }

    private void giveUp(String action, Throwable cause) {
        unrecorded.increment();
        LOG.warn("not in the audit trail: {} ({})", action.replaceAll("\\p{Cntrl}", "?"), cause.getMessage());
    }
}
