package io.windlass.server.chaos.storm;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.windlass.server.chaos.storm.Workload.Habit;
import io.windlass.server.chaos.storm.Workload.Population;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * The clients of one workload, on one event loop. Patient ones send their next round at once. Impatient ones begin a
 * round for each {@link #TIMEOUT}, however the last has ended, so their offer does not depend on the node.
 */
final class Crowd {
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final int RECEIVE_BYTES = 64 << 10;

    private final EventLoop loop;
    private final SslContext tls;
    private final List<String> hosts;
    private final Workload workload;
    private final Deque<Long> retries = new ArrayDeque<>();
    private final List<StormClient> clients = new ArrayList<>();
    private final Map<String, Long> failures = new TreeMap<>();
    private Mode mode = Mode.PATIENT;
    private int depth;
    private int generation;
    private long numbers;
    private long offered;
    private long useful;

    /** The behaviour of the clients. */
    enum Mode {
        PATIENT,
        IMPATIENT,
        /** Patient, with nothing but the retries. */
        SETTLING
    }

    /**
     * The totals since the start; the failures are those of the present clients.
     *
     * @param requests the different requests
     * @param offered the requests with their retries
     */
    record Counts(long nanos, long requests, long offered, long useful, Map<String, Long> failures) {
        double usefulRateSince(Counts earlier) {
            return (useful - earlier.useful) * 1e9 / (nanos - earlier.nanos);
        }

        double offeredRateSince(Counts earlier) {
            return (offered - earlier.offered) * 1e9 / (nanos - earlier.nanos);
        }
    }

    Crowd(EventLoop loop, SslContext tls, List<String> hosts, Workload workload) {
        this.loop = loop;
        this.tls = tls;
        this.hosts = hosts;
        this.workload = workload;
    }

    /** Replaces the clients. Any thread. */
    Counts start(Mode next, Population population) {
        stop();
        return onLoop(() -> {
            mode = next;
            depth = population.depth();
            failures.clear();
            boolean isStorm = mode == Mode.IMPATIENT;
            for (int i = 0; i < population.clients(); i++) {
                clients.add(new StormClient(this, i, isStorm && workload.habit() == Habit.STALL && i % 3 != 0));
                schedule(clients.get(i), isStorm ? i * TIMEOUT.toNanos() / population.clients() : 0);
            }
            return count();
        });
    }

    /** Makes all clients leave. Any thread. */
    Counts stop() {
        return onLoop(() -> {
            generation++;
            clients.forEach(StormClient::stop);
            clients.clear();
            return count();
        });
    }

    /** Any thread. */
    Counts counts() {
        return onLoop(this::count);
    }

    /** The counts once {@code time} has passed. Any thread. */
    Counts countsAfter(Duration time) {
        return loop.schedule(this::count, time.toNanos(), TimeUnit.NANOSECONDS)
                .syncUninterruptibly()
                .getNow();
    }

    private Counts count() {
        return new Counts(System.nanoTime(), numbers, offered, useful, new TreeMap<>(failures));
    }

    private <T> T onLoop(Callable<T> task) {
        return loop.submit(task).syncUninterruptibly().getNow();
    }

    EventLoop loop() {
        return loop;
    }

    Workload workload() {
        return workload;
    }

    long timeoutNanos() {
        return (mode == Mode.IMPATIENT ? TIMEOUT : PATIENCE).toNanos();
    }

    /** The numbers of the requests of a round. Patient clients leave the retries, which cost less than new requests. */
    List<Long> take() {
        List<Long> round = new ArrayList<>();
        while (round.size() < depth && (mode != Mode.SETTLING || !retries.isEmpty())) {
            round.add(mode == Mode.PATIENT || retries.isEmpty() ? numbers++ : retries.remove());
        }
        offered += round.size();
        return round;
    }

    void retry(long number) {
        retries.add(number);
    }

    void succeeded() {
        useful++;
    }

    void failed(String why, long requests) {
        if (requests > 0) {
            failures.merge(why, requests, Long::sum);
        }
    }

    /** Schedules the round after that which began at {@code beganNanos}. */
    void next(StormClient client, long beganNanos, boolean hasFailed) {
        long pause = hasFailed ? RETRY_AFTER.toNanos() : 0;
        schedule(client, mode == Mode.IMPATIENT ? beganNanos + TIMEOUT.toNanos() - System.nanoTime() : pause);
    }

    private void schedule(StormClient client, long delayNanos) {
        int own = generation;
        Runnable round = () -> {
            if (own == generation) {
                client.beginRound();
            }
        };
        var _ = loop.schedule(round, delayNanos, TimeUnit.NANOSECONDS);
    }

    /** The handler of TLS gets no name of the peer, so it resumes no session. */
    void connect(int node, StormClient.Connection connection) {
        var _ = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.SO_RCVBUF, RECEIVE_BYTES)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        var handshake = tls.newHandler(channel.alloc());
                        handshake.setHandshakeTimeoutMillis(0);
                        channel.pipeline().addLast(StormClient.TLS, handshake).addLast(connection);
                    }
                })
                .connect(hosts.get(node % hosts.size()), workload.port())
                .channel()
                .closeFuture()
                .addListener(gone -> connection.closed());
    }
}
