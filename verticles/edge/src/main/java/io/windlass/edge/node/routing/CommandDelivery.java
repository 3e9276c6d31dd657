package io.windlass.edge.node.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Sink;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.KnownLeader;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Delivers commands to their partition's leader, retrying until each has an outcome or the deadline
 * passes.
 *
 * <pre>
 *   ROUTE --this node decides--> its loop ----------+--> all have outcomes: done
 *     ^  \--another one does---> a call to it ------+
 *     |   \--no known, reachable leader----+        |
 *     '--------------- PAUSE &lt;-------------+--------'  not executed, or outcome unknown
 * </pre>
 *
 * <p>A command with an unknown outcome is resent only if it is idempotent. A pause ends early when
 * another leader becomes known, and so does a call to a node that has fallen silent. If a step
 * throws, the commands fail with an internal error. Used on the caller's loop, except for {@link
 * #start}.
 */
final class CommandDelivery {
    private static final Backoff BACKOFF = new Backoff(4, 128);

    /** The leader bounds the wait for each frame, and a call to a silent node ends with its connection. */
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(1);

    private final PartitionVerticle partition;
    private final KnownLeader leadership;
    private final PeerCalls peers;
    private final OpenCommands commands;
    private final Mailbox<Runnable> home;
    private final Runnable onDone;
    private final Runnable onLeader = this::leaderFound;
    private long deadlineNanos;
    private int pauses;
    private int attempt;
    private KnownLeader.Leader leader;
    private Optional<String> hint = Optional.empty();
    private String asked = "";
    private String abandoned = "";
    private boolean isAsking;
    private boolean isPaused;
    private boolean isDoubtful;
    private boolean hasEnded;

    /**
     * Creates a delivery without starting it.
     *
     * @param home the mailbox of the caller's loop
     * @param onDone called on that loop when all commands have answers
     */
    CommandDelivery(
            PartitionVerticle partition,
            PeerCalls peers,
            OpenCommands commands,
            Mailbox<Runnable> home,
            Runnable onDone) {
        this.partition = partition;
        this.leadership = partition.leadership();
        this.leader = leadership.toAsk();
        this.peers = peers;
        this.commands = commands;
        this.home = home;
        this.onDone = onDone;
    }

    /** Starts the delivery. Any thread. */
    void start() {
        deadlineNanos = System.nanoTime() + partition.settings().limits().waitNanos();
        guarded(this::routeOrGiveUp);
    }

    private void comeHome(Runnable step) {
        home.put(() -> guarded(step));
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
            home.put(this::fail);
        }
    }

    private void fail() {
        if (!hasEnded) {
            leadership.forget(onLeader);
            commands.answer(Unavailable.FAILED);
            end();
        }
    }

    private void end() {
        hasEnded = true;
        onDone.run();
    }

    private void route() {
        attempt++;
        leader = leadership.toAsk();
        if (leader.isHere()) {
            hint = Optional.empty();
            LocalTask.send(partition, commands, () -> comeHome(this::ended));
            return;
        }
        Optional<String> node = hint.or(leader::node).filter(peers::isReachable);
        hint = Optional.empty();
        if (node.isPresent()) {
            ask(node.get());
        } else {
            pause();
        }
    }

    private void ask(String node) {
        int current = attempt;
        List<byte[]> request = commands.request(partition.settings().number());
        isAsking = true;
        asked = node;
        awaitLeader();
        boolean isLong = commands.isLong();
        Duration timeout = isLong ? LONG_TIMEOUT : PeerCalls.TIMEOUT;
        peers.call(node, request, timeout, answer -> comeHome(() -> answered(node, current, answer)));
        if (current > 1 && !isLong) {
            // The remote node starts a fresh timeout, so a retry enforces the deadline locally.
            long leftNanos = Math.max(0, deadlineNanos - System.nanoTime());
            home.later(() -> guarded(() -> answered(node, current, Optional.empty())), leftNanos);
        }
    }

    private void pause() {
        int current = attempt;
        long nanos = BACKOFF.nanos(++pauses);
        isPaused = true;
        home.later(() -> guarded(() -> resume(current)), nanos);
        awaitLeader();
    }

    /** Waits for another leader than that of this attempt, which may be known already. */
    private void awaitLeader() {
        KnownLeader.Leader last = leader;
        leadership.await(onLeader);
        KnownLeader.Leader now = leadership.toAsk();
        if (now.isKnown() && !now.equals(last)) {
            onLeader.run();
        }
    }

    private void resume(int ofAttempt) {
        if (hasEnded || ofAttempt != attempt || !isPaused) {
            return;
        }
        isPaused = false;
        leadership.forget(onLeader);
        routeOrGiveUp();
    }

    private void routeOrGiveUp() {
        if (partition.hasEnded() && !isDoubtful) {
            commands.answer(Unavailable.SPLITTING);
            end();
        } else if (!partition.hasEnded() && System.nanoTime() - deadlineNanos < 0) {
            route();
        } else {
            giveUp();
        }
    }

    private void leaderFound() {
        comeHome(() -> {
            if (isPaused) {
                resume(attempt);
            } else if (isAsking && !leader.equals(leadership.toAsk())) {
                leaveCall();
            } else if (isAsking) {
                awaitLeader();
            }
        });
    }

    /**
     * Abandons the call to a former leader, which may never answer, if all commands are repeatable.
     */
    private void leaveCall() {
        for (int i = 0; i < commands.count(); i++) {
            if (!commands.isRepeatable(i)) {
                return;
            }
        }
        abandoned = asked;
        answered(asked, attempt, Optional.empty());
    }

    private void answered(String node, int ofAttempt, Optional<byte[]> answer) {
        if (hasEnded || ofAttempt != attempt || !isAsking) {
            return;
        }
        isAsking = false;
        leadership.forget(onLeader);
        if (answer.isEmpty()) {
            commands.answer(
                    new Unavailable(Reason.OUTCOME_UNKNOWN, "the outcome is not known yet: retry with the same id"));
        } else if (answer.get().length == 0 && peers.lacks(commands.format())) {
            commands.answer(FormatFeature.TOO_NEW);
        } else if (answer.get().length == 0) {
            commands.answer(NodeReplies.NOT_HERE);
            askForLeader(node);
            return;
        } else {
            commands.take(answer.get());
        }
        ended();
    }

    /** Asks {@code node} for the leader, because the local replica's information is stale. */
    private void askForLeader(String node) {
        Sink question = new Sink(16);
        new RequestHeader(RequestHeader.Form.LEADER, partition.settings().number(), "").write(question);
        peers.call(node, List.of(question.toBytes()), name -> comeHome(() -> hinted(name)));
    }

    /** Ignores the name of an abandoned leader: its successor may not know yet that it leads. */
    private void hinted(Optional<byte[]> answer) {
        hint = answer.map(name -> new String(name, UTF_8)).filter(name -> !name.isEmpty() && !name.equals(abandoned));
        ended();
    }

    /**
     * Ends an attempt: completes the delivery, or schedules a retry for the unresolved commands.
     */
    private void ended() {
        if (hasEnded) {
            return;
        }
        int first = 0;
        while (first < commands.count() && !isOpen(first)) {
            first++;
        }
        if (first == commands.count()) {
            end();
            return;
        }
        int[] open =
                IntStream.range(first, commands.count()).filter(this::isOpen).toArray();
        commands.keep(open);
        for (int i = 0; i < open.length && !isDoubtful; i++) {
            isDoubtful = commands.unavailable(i).equals(Optional.of(Reason.OUTCOME_UNKNOWN));
        }
        pause();
    }

    /**
     * Whether to resend a command. After an attempt with an unknown outcome, "not executed" applies
     * only to the latest attempt and must not reach the client.
     */
    private boolean isOpen(int index) {
        Optional<Reason> reason = commands.unavailable(index);
        return reason.isPresent() && isOpen(index, reason.get());
    }

    private boolean isOpen(int index, Reason reason) {
        return switch (reason) {
            case NO_LEADER, LEADER_CHANGED -> true;
            case OUTCOME_UNKNOWN -> commands.isRepeatable(index);
            case FAILED -> false;
            default -> isDoubtful;
        };
    }

    private void giveUp() {
        commands.answer(
                isDoubtful
                        ? new Unavailable(
                                Reason.OUTCOME_UNKNOWN, "the outcome is not known yet: retry with the same id")
                        : NodeReplies.outage(partition)
                                .orElse(new Unavailable(
                                        Reason.NO_LEADER, "no leader answered in time: send the same request again")));
        end();
    }
}
