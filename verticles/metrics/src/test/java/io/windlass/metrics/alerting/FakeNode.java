package io.windlass.metrics.alerting;

import io.vertx.core.Vertx;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsFeature;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** The log of the alerts in memory, and receivers that answer when the test says so. */
public final class FakeNode implements Outside {

    final List<Request> requests = new CopyOnWriteArrayList<>();
    final PartMemory memory = PartMemory.alone("alerts", 256 << 20);
    final List<String> events = new CopyOnWriteArrayList<>();

    /** The calls to the log that wait while {@link #isSilent}, each to be run for its answer. */
    final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();

    volatile boolean isSilent;

    volatile boolean isLeaderless;

    volatile boolean isFollower;

    /** Whether events arrive without their sender hearing of it. */
    volatile boolean losesAnswers;

    /** The clock by which a node without a leader begins to act alone. */
    volatile long millis;

    private final Duty duty = new Duty(() -> !isLeaderless && !isFollower, () -> isLeaderless, () -> millis);

    private final LiveRun<Alerts> log = new LiveRun<>(new AlertsFeature(Sealing.NONE));

    /** A request to a receiver. */
    record Request(OutboundCall sent, Consumer<CallResult> onResult) {
        HttpCall call() {
            return (HttpCall) sent;
        }

        void answer(int status) {
            onResult.accept(CallResult.of(status, JsonMembers.NONE));
        }
    }

    @Override
    public void send(OutboundCall call, Consumer<CallResult> onResult) {
        if (call instanceof Announcement event) {
            events.add(event.id());
            if (!losesAnswers) {
                onResult.accept(CallResult.of(200, JsonMembers.NONE));
            }
        } else {
            requests.add(new Request(call, onResult));
        }
    }

    /** The entries, under the rules of the real feature. */
    public Entries entries(Vertx vertx) {
        return new Entries(this::run, vertx.getOrCreateContext(), duty, memory.of("alerts"), Sealing.NONE);
    }

    private synchronized void run(Plan<Alerts> plan, Consumer<Reply> onReply) {
        if (isSilent) {
            waiting.add(() -> run(plan, onReply));
        } else if (isLeaderless && Plans.intent(plan.begin(1)).isPresent()) {
            onReply.accept(Reply.of(new Unavailable(Unavailable.Reason.OVERLOADED, "no leader")));
        } else {
            onReply.accept(Reply.of(Plans.run(plan, List.of(log))));
        }
    }
}
