package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.BoundLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the steps of one {@link Plan}. Used on the caller's loop. */
final class PlanRun<S> {
    private static final Answer SUCCESS = Answer.done(out -> {});

    private static final long PAUSE_NANOS = 2_000_000;
    private static final long PAUSE_NANOS_MAX = 128_000_000;

    private final Feature<S> feature;
    private final Submissions submissions;
    private final ReplyWay<Reply> onReply;
    private final List<PartitionVerticle> partitions;
    private final Mailbox<Runnable> home;
    private final Map<Integer, Position> positions = new TreeMap<>();
    private final long startNanos = System.nanoTime();
    private long pauseNanos = PAUSE_NANOS;
    private boolean hasSubmitted;
    private long reservedBytes;

    /**
     * The reply to the newest routed step, which the client gets if the plan ends with its answer.
     */
    private Optional<Reply> routed = Optional.empty();

    PlanRun(Feature<S> feature, Submissions submissions, Consumer<Reply> onReply) {
        this.feature = feature;
        this.submissions = submissions;
        this.onReply = submissions.forwarding().callers().home(reply -> {
            release();
            onReply.accept(reply);
        });
        this.partitions = submissions.groups().of(feature);
        this.home = submissions.forwarding().callers().home();
    }

    /** The plan that was read, or one that reports why the request is malformed. */
    static <S> Plan<S> orRefusal(Read<? extends Plan<S>> read) {
        return read instanceof Read.Bad<?> bad
                ? partitions -> new Plan.Done<>(bad.why())
                : ((Read.Good<? extends Plan<S>>) read).value();
    }

    void start(Plan<S> plan) {
        onReply.attempt(() -> run(plan.begin(partitions.size())));
    }

    /** Goes through the mailbox, so that a long plan does not deepen the stack. */
    private void resume(Supplier<Plan.Step<S>> next) {
        home.put(() -> onReply.attempt(() -> run(next.get())));
    }

    private void run(Plan.Step<S> step) {
        if (step instanceof Plan.Ask<S> ask) {
            ask(ask);
        } else if (step instanceof Plan.Submit<S> submit) {
            submissions.forwarding().deliver(feature, partitions.get(submit.partition()), submit.command(), reply -> {
                hasSubmitted = true;
                answered(List.of(reply), submit.then());
            });
        } else if (step instanceof Plan.Query<S> query) {
            submissions
                    .questions()
                    .ask(feature, Read.good(query.asking()), Freshness.NEWEST, reply -> routed(reply, query.then()));
        } else if (step instanceof Plan.Execute<S> execute) {
            submissions.submit(feature, Read.good(execute.intent()), reply -> {
                hasSubmitted = true;
                routed(reply, execute.then());
            });
        } else if (step instanceof Plan.Retry<S> retry) {
            pause(retry);
        } else if (step instanceof Plan.Reserve<S> reserve) {
            reserve(reserve);
        } else if (step instanceof Plan.Call<S> call) {
            call.call().accept(this::resume);
        } else {
            Answer answer = ((Plan.Done<S>) step).answer();
            onReply.accept(routed.filter(reply -> reply.answer().equals(answer))
                    .orElseGet(() -> new Reply(answer, List.copyOf(positions.values()), false)));
        }
    }

    private void routed(Reply reply, Function<Answer, Plan.Step<S>> then) {
        if (NodeReplies.ELSEWHERE.equals(reply.answer())) {
            // The request starts again on another node, unless it has changed something.
            onReply.accept(hasSubmitted ? Reply.of(Unavailable.UNDER_WAY) : reply);
            return;
        }
        routed = Optional.of(reply);
        answered(List.of(reply), then);
    }

    /**
     * A quarter of the memory for commands stays free for queued ones. A plan counts as half of it
     * at most, so that the largest ones run one at a time even in a small heap.
     */
    private void reserve(Plan.Reserve<S> step) {
        MemoryPool pool = memory();
        long bytes = Math.min(step.bytes(), pool.limit() / 2);
        if (pool.free() - bytes >= pool.limit() / 4 && pool.tryAcquire(bytes)) {
            reservedBytes += bytes;
            run(step.then().get());
        } else {
            pause(new Plan.Retry<>(() -> step, NodeReplies.FULL));
        }
    }

    private void release() {
        if (reservedBytes > 0) {
            memory().release(reservedBytes);
        }
    }

    private MemoryPool memory() {
        return partitions.get(0).settings().limits().budget().commands();
    }

    private void pause(Plan.Retry<S> retry) {
        if (System.nanoTime() - startNanos
                >= partitions.get(0).settings().limits().waitNanos()) {
            onReply.accept(Reply.of(retry.otherwise()));
        } else {
            home.later(() -> resume(retry.again()), pauseNanos);
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
        }
    }

    private void ask(Plan.Ask<S> step) {
        if (step.questions().isEmpty()) {
            resume(() -> step.then().apply(SUCCESS));
            return;
        }
        SharedWait wait = new SharedWait();
        List<Reply> replies = new ArrayList<>();
        Consumer<Reply> onPart = reply -> {
            wait.end();
            replies.add(reply);
            if (replies.size() == step.questions().size()) {
                answered(replies, step.then());
            }
        };
        for (Map.Entry<Integer, BoundLookup<S>> one : step.questions().entrySet()) {
            PartitionVerticle partition = partitions.get(one.getKey());
            submissions
                    .questions()
                    .ask(feature, partition, one.getValue(), Freshness.NEWEST, Optional.of(wait), onPart);
        }
    }

    private void answered(List<Reply> replies, Function<Answer, Plan.Step<S>> then) {
        replies.forEach(reply -> reply.positions().forEach(at -> positions.put(at.partition(), at)));
        Reply decisive = replies.stream()
                .filter(reply -> !reply.isAccepted())
                .findFirst()
                .orElse(replies.get(0));
        resume(() -> then.apply(decisive.answer()));
    }
}
