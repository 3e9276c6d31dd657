package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Connections between nodes of one process, which a test can cut or make silent. */
final class JoinedPeers {
    private final Map<String, JoinedNode> nodes = new ConcurrentHashMap<>();
    private final Map<String, PeerCalls.Server> servers = new ConcurrentHashMap<>();
    private final Set<String> cut = ConcurrentHashMap.newKeySet();
    private static final byte[] GARBAGE = {9};

    private final Set<String> garbled = ConcurrentHashMap.newKeySet();
    private final Set<String> muffled = ConcurrentHashMap.newKeySet();
    private final Set<Consumer<Optional<byte[]>>> open = new HashSet<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();

    /** The format that the oldest node reports. */
    volatile int readableFormat = FormatFeature.NEWEST;

    /** Whether nodes answer forwarded commands as one that does not know them. */
    volatile boolean areCommandsUnknown;

    /** The longest timeout of a call so far, which these connections do not enforce. */
    final AtomicLong longestMillis = new AtomicLong();

    /** The forms of the requests so far. */
    final Set<RequestHeader.Form> forms = ConcurrentHashMap.newKeySet();

    /** The length of the last answer. */
    volatile int answerBytes;

    /** A node is there. */
    void join(String name, JoinedNode node) {
        nodes.put(name, node);
    }

    /** The node's client for calls to the others. */
    PeerCalls of(String name) {
        return new PeerCalls() {
            @Override
            public boolean isReachable(String node) {
                return !cut.contains(node);
            }

            @Override
            public int readableFormat() {
                return readableFormat;
            }

            @Override
            public void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
                calls.incrementAndGet();
                forms.add(RequestHeader.read(new Source(joined(request))).form());
                longestMillis.accumulateAndGet(timeout.toMillis(), Math::max);
                if (cut.contains(node)) {
                    onAnswer.accept(Optional.empty());
                    return;
                }
                if (areCommandsUnknown) {
                    onAnswer.accept(Optional.of(new byte[0]));
                    return;
                }
                synchronized (open) {
                    open.add(onAnswer);
                }
                Consumer<byte[]> way = bytes -> {
                    if (muffled.contains(node)) {
                        lost.incrementAndGet();
                    } else {
                        answer(onAnswer, garbled.contains(node) ? GARBAGE : bytes);
                    }
                };
                nodes.get(node).run(() -> servers.get(node).serve(name, joined(request), way));
            }

            @Override
            public void serve(Server server) {
                servers.put(name, server);
            }
        };
    }

    /** The number of calls so far. */
    int calls() {
        return calls.get();
    }

    /** All connections break, also to a node that answers a little later. */
    void cut(String node) {
        cut.add(node);
        Set<Consumer<Optional<byte[]>>> broken;
        synchronized (open) {
            broken = Set.copyOf(open);
            open.clear();
        }
        broken.forEach(one -> one.accept(Optional.empty()));
    }

    /** Drops the answers of a node from now on. */
    void muffle(String node) {
        muffled.add(node);
    }

    /** Makes the answers of a node unreadable, or readable again. */
    void garble(String node, boolean isGarbled) {
        if (isGarbled) {
            garbled.add(node);
        } else {
            garbled.remove(node);
        }
    }

    /** The number of answers that got lost. */
    int muffled() {
        return lost.get();
    }

    private static byte[] joined(List<byte[]> parts) {
        Sink sink = new Sink(1);
        parts.forEach(sink::raw);
        return sink.toBytes();
    }

    private void answer(Consumer<Optional<byte[]>> onAnswer, byte[] bytes) {
        answerBytes = bytes.length;
        boolean isOpen;
        synchronized (open) {
            isOpen = open.remove(onAnswer);
        }
        if (isOpen) {
            onAnswer.accept(Optional.of(bytes));
        }
    }
}
