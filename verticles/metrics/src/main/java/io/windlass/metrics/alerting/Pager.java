package io.windlass.metrics.alerting;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.metrics.alerting.notify.AlertGroup;
import io.windlass.metrics.alerting.notify.Integration;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.alerting.notify.NotificationSender;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.alerting.notify.Receiver;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Makes each attempt at a notification on the next node in turn. A node sends with its own copy of the receiver and its
 * own settings, so no secret travels. Thread-safe.
 */
public final class Pager {
    /** The name of the call between nodes. Nodes that lack format 6 do not answer it. */
    public static final String CALL = "page";

    private static final int BYTES_MAX = 12 << 20;

    private final Entries entries;
    private final NotificationSender sender;
    private final Executor workers;
    private volatile PeerCalls peers = PeerCalls.NONE;
    private volatile List<String> others = List.of();

    /** The recipients of a mail: only those {@code named}, or all but those. */
    record Recipients(Set<String> named, boolean only) implements Predicate<String> {
        static final Recipients ALL = new Recipients(Set.of(), false);

        @Override
        public boolean test(String address) {
            return named.contains(address) == only;
        }
    }

    /** A notification; {@code integration} is a key, or empty for the receiver's Alertmanager. */
    record Page(int tenant, String integration, AlertGroup group, Recipients recipients) {
        Optional<Integration> in(Receiver receiver) {
            return receiver.integrations().stream()
                    .filter(one -> one.key().equals(integration))
                    .findFirst();
        }
    }

    Pager(Entries entries, NotificationSender sender, Executor workers) {
        this.entries = entries;
        this.sender = sender;
        this.workers = workers;
    }

    /** Lets the {@code others}, a live view, take turns, and returns the server of their calls. */
    public PeerCalls.Server join(PeerCalls peers, List<String> others) {
        this.peers = peers;
        this.others = others;
        return (node, question, onAnswer) ->
                workers.execute(() -> serve(question, sent -> onAnswer.accept(bytes(sent))));
    }

    /** Makes an attempt; turn 0 is this node's. It does not wait. */
    void send(Receiver receiver, Page page, int turn, Consumer<Sent> onSent) {
        // A node that acts alone must not get around its clearance.
        List<String> nodes = helpers();

        int place = turn % (nodes.size() + 1);
        workers.execute(() -> {
            byte[] json = place == 0 ? new byte[0] : bytes(page);
            if (place == 0 || json.length > BYTES_MAX) {
                sendHere(receiver, page, onSent);
                return;
            }
            String node = nodes.get(place - 1);
            Sent lost = new Sent(false, false, "the node " + node + " has not answered", 0, true, List.of());
            boolean rings =
                    page.in(receiver).filter(one -> one.way() == Way.PHONE).isPresent();
            peers.call(
                    node,
                    List.of(new Sink(16).text(CALL).toBytes(), json),
                    Duration.ofMinutes(rings ? 5 : 1),
                    answer -> onSent.accept(
                            answer.map(one -> read(one, Sent.class)).orElse(lost)));
        });
    }

    /** The number of nodes that take turns. */
    int nodes() {
        return helpers().size() + 1;
    }

    private List<String> helpers() {
        return peers.lacks(6) || entries.duty().isAlone()
                ? List.of()
                : others.stream().filter(peers::isReachable).toList();
    }

    private void serve(byte[] question, Consumer<Sent> onSent) {
        Source in = new Source(question);
        in.text();
        Page page = read(in.raw(in.remaining()), Page.class);
        try {
            entries.load(page.tenant());
            Receiver none = new Receiver(List.of(), null);
            String name = page.group().receiver();
            sendHere(entries.update(page.tenant(), board -> board.receivers.getOrDefault(name, none)), page, onSent);
        } catch (AlertingException unavailable) {
            onSent.accept(Sent.failed(unavailable.getMessage()));
        }
    }

    private void sendHere(Receiver receiver, Page page, Consumer<Sent> onSent) {
        if (page.integration().isEmpty() && receiver.alertmanager() != null) {
            var call = AlertmanagerClient.call(
                    page.tenant(), receiver.alertmanager().url(), page.group());
            sender.outside().send(call, result -> onSent.accept(Sent.of(result)));
        } else {
            page.in(receiver)
                    .ifPresentOrElse(
                            one -> sender.send(page.tenant(), one, page.group(), page.recipients(), onSent),
                            () -> onSent.accept(Sent.failed("another node lacks the receiver or its key")));
        }
    }

    private static byte[] bytes(Object value) {
        return Json.write(value).getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T read(byte[] json, Class<T> type) {
        return Json.read(new String(json, StandardCharsets.UTF_8), type);
    }
}
