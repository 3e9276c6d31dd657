package io.windlass.features.friends;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.friends.state.Sighting;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.signal.LiveClient;
import io.windlass.kernel.signal.Outbox;
import io.windlass.kernel.signal.SharedMessage;
import io.windlass.kernel.signal.SignalDesk;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Serves the nearby-friends clients of one event loop.
 *
 * <p>Each session subscribes to a circle ({@link SubscribedArea}) at all partitions, and
 * resubscribes when its user moves too far from the centre. The desk filters incoming locations by
 * their exact distance from the user.
 */
final class LiveDesk implements SignalDesk {
    private static final long ANSWER_NANOS = Duration.ofSeconds(5).toNanos();

    /** Each push is a system call, and the event loop reads nothing during a flush. */
    private static final int SESSIONS_PER_FLUSH = 64;

    /** The locations that a desk keeps for new leaders, of about 200 bytes each. */
    private static final int SENT_MAX = 32_000;

    private List<SentLocations> sent;
    private int partitions;
    private final IntSupplier wholeFrom;
    private final LiveRules rules;
    private final Outbox<Integer> out;
    private final LiveSessions sessions = new LiveSessions();

    /** The sessions that may need a message now. */
    private final Queue<LiveSession> due = new ArrayDeque<>();

    /** The number of sessions at the head of {@link #due} that belong to the current round. */
    private int roundLeft;

    /** The sessions held back by a slow client, a partition's reply or the push interval. */
    private final List<LiveSession> waiting = new ArrayList<>();

    private final PriorityQueue<Check> checks = new PriorityQueue<>();

    /** The sessions that serve one-shot queries. */
    private final Map<LiveSession, NearbyQuestion> questions = new LinkedHashMap<>();

    /** A scheduled check of a session for inactive friends. */
    private record Check(long atNanos, LiveSession session) implements Comparable<Check> {
        @Override
        public int compareTo(Check other) {
            return Long.compare(atNanos, other.atNanos);
        }
    }

    /**
     * Creates a desk.
     *
     * @param partitions the number of partitions
     * @param out the outbox for signals, by partition index
     */
    LiveDesk(int partitions, IntSupplier wholeFrom, LiveRules rules, Outbox<Integer> out) {
        this.wholeFrom = wholeFrom;
        this.partitions = partitions;
        this.rules = rules;
        this.out = out;
        this.sent = nothingSent();
    }

    /** Opens a session that follows a user's friends within {@code radiusMetres}. */
    LiveSession open(int tenant, String name, double radiusMetres, LiveClient client) {
        LiveSession.User user = user(tenant, name);
        LiveSession session = sessions.add(number -> new LiveSession(number, user, radiusMetres, client));
        join(session, user.home(partitions));
        return session;
    }

    /** Subscribes a session to its user's invitations. */
    void watchInvitations(LiveSession session) {
        session.followInvitations();
        LiveSession.User user = session.user();
        out.to(user.home(partitions)).u8(Signal.WATCH).u32(session.number()).u128(user.key());
    }

    /** Looks up a user's nearby friends once and passes the result to {@code onAnswer}. */
    void ask(int tenant, String name, double radiusMetres, long nowNanos, Consumer<Answer> onAnswer) {
        NearbyQuestion question = new NearbyQuestion(nowNanos + ANSWER_NANOS, onAnswer);
        questions.put(open(tenant, name, radiusMetres, question), question);
    }

    /** Publishes a location that a session reports for its own user. */
    void moved(LiveSession session, Sighting self, int accuracyMetres) {
        if (session.isNews(self)) {
            placed(session, self);
        }
        int number = session.number();
        publish(number, session.user(), self, accuracyMetres, () -> lost(number, self));
    }

    private void lost(int client, Sighting self) {
        LiveSession session = sessions.find(client);
        if (session != null) {
            session.tellLost(self);
        }
    }

    /** Publishes the locations of a request, and answers when their leaders have them. */
    void report(int tenant, List<LocationReport> reports, long nowNanos, Consumer<Answer> onAnswer) {
        Answer accepted = Answer.done(body -> body.number("accepted", reports.size()));
        Set<Integer> open = new HashSet<>();
        for (LocationReport report : reports) {
            LiveSession.User user = user(tenant, report.user().orElseThrow());
            publish(0, user, report.sighting(user.name(), nowNanos), report.accuracyMetres(), () -> {});
            open.add(user.home(partitions));
        }
        if (open.isEmpty()) {
            onAnswer.accept(accepted);
        }
        for (int partition : open) {
            sent.get(partition).await(nowNanos + ANSWER_NANOS, isReceived -> {
                if (open.remove(partition) && (open.isEmpty() || !isReceived)) {
                    open.clear();
                    onAnswer.accept(isReceived ? accepted : Unavailable.UNDER_WAY);
                }
            });
        }
    }

    private void publish(int client, LiveSession.User user, Sighting sighting, int accuracyMetres, Runnable onLost) {
        Runnable send = () -> tell(Signal.SEEN, client, user, sighting, accuracyMetres);
        send.run();
        sent.get(user.home(partitions)).add(user.homes(), send, onLost);
    }

    /** Changes the radius of a session. */
    void widen(LiveSession session, double radiusMetres) {
        if (session.widen(radiusMetres)) {
            joinAll(session);
        }
        queue(session);
    }

    /** Resumes a session whose client can accept messages again. */
    void ready(LiveSession session) {
        queue(session);
    }

    /** Closes a session and cancels its subscriptions. */
    void close(LiveSession session) {
        if (sessions.find(session.number()) == session) {
            sessions.remove(session);
            for (int partition = 0; partition < partitions; partition++) {
                if (session.isKnownTo(partition, partitions)) {
                    out.to(partition).u8(Signal.LEAVE).u32(session.number());
                }
            }
            session.end();
        }
    }

    @Override
    public void take(int partition, Source signals, long nowNanos) {
        while (signals.remaining() > 0) {
            int kind = signals.u8();
            switch (kind) {
                case Signal.SEEN -> seen(partition, signals);
                case Signal.INVITED, Signal.UNINVITED, Signal.ACCEPTED -> invitation(kind, signals);
                case Signal.HIDDEN -> hidden(signals);
                case Signal.CIRCLE -> circle(partition, signals);
                default -> {
                    LiveSession session = sessions.find(signals.u32());
                    Sighting self = Sighting.read(signals);
                    if (session != null && session.isNews(self)) {
                        placed(session, self);
                    }
                }
            }
        }
    }

    @Override
    public void changed(int partition, long nowNanos) {
        sent.get(partition).resend();
        // Before the joins, whose answers would lack the friends that have no connection.
        Set<Map.Entry<Integer, Sighting>> repeated = new HashSet<>();
        sessions.forEach(session -> {
            int tenant = session.user().tenant();
            session.friendsIn(partition)
                    .filter(friend -> repeated.add(Map.entry(tenant, friend)))
                    .forEach(friend -> tell(Signal.REPEATED, 0, user(tenant, friend.user()), friend, 0));
        });
        sessions.forEach(session -> {
            if (session.isKnownTo(partition, partitions)) {
                join(session, partition);
            }
            if (session.user().home(partitions) == partition) {
                session.invitations().ifPresent(any -> watchInvitations(session));
                session.self().ifPresent(self -> tell(Signal.REPEATED, session.number(), session.user(), self, 0));
            }
        });
    }

    @Override
    public boolean flush(long nowNanos) {
        if (roundLeft == 0) {
            roundLeft = due.size();
        }
        for (int i = 0; i < SESSIONS_PER_FLUSH && roundLeft > 0; i++) {
            roundLeft--;
            LiveSession session = due.remove();
            session.leaveQueue();
            session.invitations().ifPresent(InvitationNews::push);
            // A connection hears of a late partition's friends afterwards, but a query has only one answer.
            boolean isIncomplete = session.isAwaiting() && questions.containsKey(session);
            if (!isIncomplete && session.isDue(nowNanos, rules.pauseNanos())) {
                session.push(nowNanos);
            } else if (session.hasNews() && session.beginToWait()) {
                waiting.add(session);
            }
        }
        return roundLeft > 0;
    }

    @Override
    public void turn(long nowNanos) {
        sent.forEach(one -> one.turn(nowNanos));
        while (!checks.isEmpty() && checks.element().atNanos() <= nowNanos) {
            LiveSession session = checks.remove().session();
            if (sessions.find(session.number()) == session) {
                long first = session.expire(nowNanos - rules.inactiveNanos());
                if (first != LiveSession.NEVER) {
                    check(session, first);
                }
                queue(session);
            }
        }
        for (LiveSession session : waiting) {
            session.endToWait();
            queue(session);
        }
        waiting.clear();
        List<LiveSession> answered = questions.keySet().stream()
                .filter(session -> questions.get(session).isOver(nowNanos))
                .toList();
        answered.forEach(this::close);
        questions.keySet().removeAll(answered);
    }

    @Override
    public void split(int count) {
        List<SentLocations> parents = sent;
        partitions = count;
        sent = nothingSent();
        for (int i = 0; i < parents.size(); i++) {
            parents.get(i).handOver(sent, i * count / parents.size(), count / parents.size());
        }
        sessions.forEach(session -> session.split(count, wholeFrom.getAsInt()));
    }

    private List<SentLocations> nothingSent() {
        int each = Math.max(SENT_MAX / partitions, FriendsFields.REPORTS_MAX);
        return IntStream.range(0, partitions)
                .mapToObj(index -> new SentLocations(() -> out.to(index), each))
                .toList();
    }

    private void seen(int partition, Source signals) {
        Sighting sighting = Sighting.read(signals);
        SharedMessage message = new SharedMessage(new FriendMessages.Moved(sighting));
        for (int count = signals.u32(); count > 0; count--) {
            LiveSession session = sessions.find(signals.u32());
            if (session != null) {
                session.seen(partition, sighting, message);
                check(session, sighting.timeNanos());
                queue(session);
            }
        }
    }

    private void invitation(int kind, Source signals) {
        LiveSession session = sessions.find(signals.u32());
        String user = signals.text();
        if (session != null) {
            session.invitations().ifPresent(news -> news.take(kind, user));
            queue(session);
        }
    }

    private void hidden(Source signals) {
        String user = signals.text();
        for (int count = signals.u32(); count > 0; count--) {
            LiveSession session = sessions.find(signals.u32());
            if (session != null) {
                session.gone(user, NearFriend.Reason.GHOST);
                queue(session);
            }
        }
    }

    private void circle(int partition, Source signals) {
        int client = signals.u32();
        LiveSession session = sessions.find(client);
        int round = signals.u32();
        if (client == 0) {
            sent.get(partition).received(round);
        }
        Set<String> names = new HashSet<>();
        for (int count = signals.u32(); count > 0; count--) {
            Sighting sighting = Sighting.read(signals);
            if (session != null) {
                names.add(sighting.user());
                session.seen(partition, sighting, new SharedMessage(new FriendMessages.Moved(sighting)));
                check(session, sighting.timeNanos());
            }
        }
        if (session != null) {
            session.complete(partition, round, names);
            if (session.self().isEmpty() && questions.containsKey(session)) {
                questions.get(session).unknown();
            }
            queue(session);
        }
    }

    /** Updates the location of the session's user, and resubscribes if necessary. */
    private void placed(LiveSession session, Sighting self) {
        if (session.moveTo(self)) {
            joinAll(session);
        }
        queue(session);
    }

    private void joinAll(LiveSession session) {
        for (int partition = 0; partition < partitions; partition++) {
            join(session, partition);
        }
    }

    private void join(LiveSession session, int partition) {
        session.await(partition);
        Sink sink = out.to(partition).u8(Signal.JOIN).u32(session.number());
        sink.u128(session.user().key()).u32(session.round());
        session.reach().ifPresent(reach -> reach.write(sink));
    }

    private void tell(int kind, int client, LiveSession.User user, Sighting sighting, int accuracyMetres) {
        Sink sink = out.to(user.home(partitions)).u8(kind).u32(client).u128(user.key());
        sink.u32(user.tenant());
        sighting.write(sink);
        sink.u16(accuracyMetres);
    }

    private LiveSession.User user(int tenant, String name) {
        UserId id = new UserId(tenant, name);
        return new LiveSession.User(tenant, name, id.key(), count -> id.home(count, wholeFrom.getAsInt()));
    }

    private void queue(LiveSession session) {
        if (session.enterQueue()) {
            due.add(session);
        }
    }

    /**
     * Schedules a check for the time when a friend last seen at {@code seenNanos} turns inactive.
     */
    private void check(LiveSession session, long seenNanos) {
        long atNanos = seenNanos + rules.inactiveNanos();
        if (session.checkBy(atNanos)) {
            checks.add(new Check(atNanos, session));
        }
    }
}
