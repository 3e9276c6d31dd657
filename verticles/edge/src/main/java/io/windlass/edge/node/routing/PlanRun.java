package io.windlass.edge.node.routing;

import io.windlass.base.retry.Backoff;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.ReadCommand;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the steps of one {@link Plan}. Used on the caller's loop. */
final class PlanRun<S> {

    private static final Backoff BACKOFF = new Backoff(2, 128);

    /** After so many reads in a row, a plan rests at the end of each slice of time. */
    private static final int READS_WITHOUT_REST = 16;

    private static final long SLICE_NANOS = 5_000_000;
    private static final long REST_NANOS = 1_000_000;

    private final Feature<S> feature;
    private final Submissions submissions;
    private Freshness freshness;
    private final BooleanSupplier hasLeft;
    private final ReplyWay<Reply> onReply;
    private final HostedGroup group;
    private final List<PartitionVerticle> partitions;
    private final Mailbox<Runnable> home;
    private final Map<Integer, Position> positions = new TreeMap<>();
    private final long startNanos = System.nanoTime();
    private int pauses;
    private int readsInARow;
    private long sliceStartNanos = startNanos;
    private boolean hasSubmitted;
    private long reservedBytes;

    /** The claim of the request's key, until the first command has carried it. Nothing may change before that. */
    private Optional<KeyClaim> claim = Optional.empty();

    /**
     * The reply to the newest routed command, which the client gets if the plan ends with its answer.
     */
    private Optional<Reply> routed = Optional.empty();

    PlanRun(
            Feature<S> feature,
            Submissions submissions,
            Freshness freshness,
            BooleanSupplier hasLeft,
            Consumer<Reply> onReply) {
        this.hasLeft = hasLeft;
        this.feature = feature;
        this.freshness = freshness;
        this.submissions = submissions;
        this.onReply = submissions.forwarding().callers().home(reply -> {
            release();
            onReply.accept(reply);
        });
        this.group = submissions.groups().home(feature);
        this.partitions = group.partitions();
        this.home = submissions.forwarding().callers().home();
    }

    void start(Plan<S> plan) {
        freshness = plan.isStrong(partitions.size()) ? Freshness.NEWEST : freshness;
        onReply.attempt(() -> run(plan.begin(partitions.size())));
    }

    /** See {@link Service#callClaiming}. */
    void start(Plan<S> plan, KeyClaim first) {
        claim = Optional.of(first);
        start(plan);
    }

    /** An action goes through the mailbox, so that a long plan does not deepen the stack. */
    private void resume(Plan.Pending<S, Answer> step, Answer answer) {
        onReply.attempt(() -> {
            Plan.Step<S, Answer> next = step.next().apply(answer);
            readsInARow = step.action() instanceof Plan.Ask ? readsInARow + 1 : 0;
            if (next instanceof Plan.Pending) {
                schedule(() -> onReply.attempt(() -> run(next)));
            } else {
                run(next);
            }
        });
    }

    /** An event loop reads no socket while its tasks keep adding tasks, so a long scan goes on from a timer. */
    private void schedule(Runnable next) {
        if (readsInARow > READS_WITHOUT_REST && System.nanoTime() - sliceStartNanos > SLICE_NANOS) {
            sliceStartNanos = System.nanoTime() + REST_NANOS;
            home.later(next, REST_NANOS);
        } else {
            home.put(next);
        }
    }

    private void run(Plan.Step<S, Answer> next) {
        if (claim.isPresent() && !mayPrecedeClaim(next)) {
            onReply.accept(Reply.of(KeyClaim.ALONE));
        } else if (!(next instanceof Plan.Pending<S, Answer> step)) {
            Answer answer = next.answer();
            boolean isReplayed =
                    routed.filter(reply -> reply.isReplayedIn(answer)).isPresent();
            onReply.accept(routed.filter(reply -> reply.answer().equals(answer))
                    .orElseGet(() -> new Reply(answer, List.copyOf(positions.values()), isReplayed)));
        } else if (step.action() instanceof Plan.Ask<S> ask) {
            ask(ask.inquiries(), step);
        } else if (step.action() instanceof Plan.Submit<S> submit) {
            submit(submit.intent(), step);
        } else if (step.action() instanceof Plan.Pause<S> pause) {
            pause(pause.otherwise(), () -> resume(step, Plan.OK));
        } else if (step.action() instanceof Plan.Reserve<S> reserve) {
            reserve(reserve.bytes(), step);
        } else {
            ((Plan.Call<S>) step.action()).work().accept(() -> home.put(() -> resume(step, Plan.OK)));
        }
    }

    private boolean mayPrecedeClaim(Plan.Step<S, Answer> next) {
        return next instanceof Plan.Pending<S, Answer> step
                && (step.action() instanceof Plan.Ask
                        || (step.action() instanceof Plan.Submit<S> submit
                                && carrier(submit.intent()).isPresent()));
    }

    /** The index of the partition that gets an intent's command as it is, if that command can carry a claim. */
    private OptionalInt carrier(Verb.Intent<S> intent) {
        Command<S> command = intent.command();
        boolean isDirect = partitions.size() == 1
                ? intent.spread().isEmpty() || !command.isAlwaysPlanned()
                : intent.spread().isEmpty() && intent.route().target() == Route.Target.IDS;
        return isDirect
                        && intent.guard().isEmpty()
                        && !(command instanceof ReadCommand<?>)
                        && !command.isLong()
                        && !intent.route().isShared()
                ? intent.route().partition(partitions.size())
                : OptionalInt.empty();
    }

    /** Only a decision shows that the claim is logged, so the plan goes on after no other answer. */
    private void carry(Verb.Intent<S> intent, Plan.Pending<S, Answer> step) {
        var one = new ClaimingCommands<>(
                List.of(intent.command()), true, carrier(intent).orElseThrow());
        one.claims().orElseThrow().set(0, claim.orElseThrow());
        claim = Optional.empty();
        new PackedCall<>(feature, one, submissions).startEach(any -> {
            Reply reply = one.reply(0);
            if (reply.isAccepted() || reply.answer() instanceof Rejected) {
                routed = Optional.of(reply);
                answered(List.of(reply), step);
            } else {
                onReply.accept(reply);
            }
        });
    }

    private void submit(Verb.Intent<S> intent, Plan.Pending<S, Answer> step) {
        if (submissions.groups().of(feature).size() != partitions.size()) {
            // The plan has grouped its work for the parents, and a route would lead to one child.
            resume(step, Unavailable.SPLITTING);
            return;
        }
        hasSubmitted = true;
        if (claim.isPresent()) {
            carry(intent, step);
        } else if (intent.route().target() == Route.Target.INDEX
                && group.index(intent.route()).isPresent()) {
            submissions
                    .forwarding()
                    .deliver(
                            feature,
                            partitions.get(intent.route().shift()),
                            intent.command(),
                            reply -> answered(List.of(reply), step));
        } else {
            submissions.submit(feature, Read.good(intent), reply -> {
                routed = Optional.of(reply);
                answered(List.of(reply), step);
            });
        }
    }

    /**
     * A quarter of the memory for commands stays free for queued ones. A plan counts as half of it
     * at most, so that the largest ones run one at a time even in a small heap.
     */
    private void reserve(long wanted, Plan.Pending<S, Answer> step) {
        MemoryPool pool = memory();
        long bytes = Math.min(wanted, pool.limit() / 2);
        if (pool.free() - bytes >= pool.limit() / 4 && pool.tryAcquire(bytes)) {
            reservedBytes += bytes;
            resume(step, Plan.OK);
        } else {
            pause(NodeReplies.FULL, () -> reserve(wanted, step));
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

    private void pause(Answer otherwise, Runnable then) {
        if (System.nanoTime() - startNanos
                >= partitions.get(0).settings().limits().waitNanos()) {
            onReply.accept(Reply.of(otherwise));
        } else {
            home.later(then, BACKOFF.nanos(++pauses));
        }
    }

    /** A later read may go to another replica, which must not be behind the earlier one. */
    private void ask(List<Verb.Inquiry<S>> inquiries, Plan.Pending<S, Answer> step) {
        if (isBehind()) {
            resume(step, Unavailable.SPLITTING);
            return;
        }
        Optional<SharedWait> wait =
                inquiries.stream().anyMatch(PlanRun::mayWait) ? Optional.of(new SharedWait()) : Optional.empty();
        Freshness wanted = freshness.after(List.copyOf(positions.values()));
        Map<Integer, Reply> replies = new TreeMap<>();
        for (Verb.Inquiry<S> inquiry : inquiries) {
            int index = group.index(inquiry.route()).orElseThrow();
            // A plan that has logged a step runs to its end.
            Question<S> question =
                    hasSubmitted ? inquiry.question() : new DroppableQuestion<>(inquiry.question(), hasLeft);
            submissions.questions().ask(feature, partitions.get(index), question, wanted, wait, reply -> {
                wait.ifPresent(SharedWait::end);
                replies.put(index, reply);
                if (replies.size() == inquiries.size()) {
                    answered(
                            isBehind() ? List.of(Reply.of(Unavailable.SPLITTING)) : List.copyOf(replies.values()),
                            step);
                }
            });
        }
    }

    /** Whether the group uses more partitions than the plan began with, so that its reads may miss rows. */
    private boolean isBehind() {
        return partitions.size() < submissions.groups().needed(feature.group());
    }

    private static boolean mayWait(Verb.Inquiry<?> inquiry) {
        return inquiry.question() instanceof BoundLookup<?> bound
                && bound.lookup().mayWait();
    }

    private void answered(List<Reply> replies, Plan.Pending<S, Answer> step) {
        Reply decisive = decisive(replies);
        if (NodeReplies.ELSEWHERE.equals(decisive.answer())) {
            // The request starts again on another node, unless it has changed something.
            Reply again = claim.isPresent() ? Reply.of(KeyClaim.ALONE) : decisive;
            onReply.accept(hasSubmitted ? Reply.of(Unavailable.UNDER_WAY) : again);
            return;
        }
        replies.forEach(reply -> reply.positions().forEach(at -> positions.put(at.partition(), at)));
        resume(step, decisive.answer());
    }

    /** The first refusal, or else the first success. */
    static Reply decisive(List<Reply> replies) {
        return replies.stream().filter(reply -> !reply.isAccepted()).findFirst().orElse(replies.get(0));
    }
}
