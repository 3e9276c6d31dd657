package io.windlass.edge.cluster;

import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.windlass.base.retry.Backoff;
import io.windlass.edge.listener.Address;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Another node, and the connection that this node keeps to it.
 *
 * <p>Used on the network's loop unless noted otherwise.
 */
final class Peer implements Outgoing.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(Peer.class);
    private static final Backoff BACKOFF = new Backoff(20, 500);

    private final String name;
    private final PeerSettings settings;
    private final PeerMeters meters;
    private final Vertx vertx;
    private final PeerIdentity identity;
    private Optional<NetClient> client = Optional.empty();
    private Optional<Outgoing> opened = Optional.empty();
    private volatile Optional<Outgoing> greeted = Optional.empty();
    private final OwnData ownData;
    private volatile Address address;
    private volatile int format;
    private volatile Optional<Address> broker = Optional.empty();
    private volatile String data = "";

    /** The peer's time less this node's monotonic one, so that it stays true when this system's clock steps. */
    private volatile Optional<Long> originNanos = Optional.empty();

    private String lastError = "";
    private int failures;
    private long timer = -1;
    private boolean isAway;

    Peer(String name, Address address, PeerSettings settings, PeerMeters meters, Vertx vertx, OwnData ownData) {
        this.address = address;
        this.ownData = ownData;
        this.name = name;
        this.settings = settings;
        this.meters = meters;
        this.vertx = vertx;
        this.identity = new PeerIdentity(settings, name);
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    /** Sets the address of the next connection. */
    void address(Address other) {
        address = other;
    }

    /** The address that it advertises to Kafka's clients, if it has reported one. Any thread. */
    Optional<Address> broker() {
        return broker;
    }

    /** The reason why the holder of a certificate is not taken for this peer. */
    Optional<String> refusal(X509Certificate shown) {
        return identity.refusal(shown, address.host());
    }

    PeerMeters meters() {
        return meters;
    }

    /** The connection, once its handshake has succeeded; none to a release that is too old. Any thread. */
    Optional<Outgoing> connection() {
        return format > 0 && format < PeerHello.FORMAT_MIN ? Optional.empty() : greeted;
    }

    /** Connects, and reconnects after every failure. */
    void start(NetClient netClient) {
        client = Optional.of(netClient);
        dial();
    }

    /** Closes the connection and stops reconnecting. */
    void stop() {
        client = Optional.empty();
        opened.ifPresent(Outgoing::close);
    }

    /** The newest event format that the peer can read, as last reported; 0 if unknown. */
    int format() {
        return format;
    }

    /** The cluster id of the peer's data, as last reported; empty if it has no data. */
    String data() {
        return data;
    }

    /**
     * Records the cluster id of the peer's data; returns false if it conflicts with this node's.
     */
    boolean hasData(String id) {
        data = id;
        return ownData.fits(id);
    }

    /** By how much its clock is ahead of this node's; empty while there is no connection. */
    Optional<Long> aheadNanos() {
        return originNanos.map(origin -> origin + System.nanoTime() - ClockSkewLog.nowNanos());
    }

    /** Handles the peer's hello. The peer is up, so a pending reconnect skips its backoff. */
    void heard(PeerHello hello) {
        broker = hello.caller().flatMap(PeerHello.Caller::broker);
        format = hello.format();
        if (timer >= 0 && vertx.cancelTimer(timer)) {
            dial();
        }
    }

    /** Forwards a tick to the open connection. */
    void turn(long nowNanos) {
        opened.ifPresent(connection -> connection.turn(nowNanos));
    }

    @Override
    public void greeted(Outgoing connection) {
        LOG.info("connected to node {}", name);
        greeted = Optional.of(connection);
        lastError = "";
        isAway = false;
        failures = 0;
    }

    @Override
    public void clockShows(long epochNanos) {
        originNanos = Optional.of(epochNanos - System.nanoTime());
    }

    @Override
    public void lost(String why) {
        greeted = Optional.empty();
        originNanos = Optional.empty();
        opened = Optional.empty();
        if (client.isEmpty()) {
            return;
        }
        logFailure(why);
        failures++;
        timer = vertx.setTimer(BACKOFF.millis(failures, ThreadLocalRandom.current()::nextLong), now -> dial());
    }

    /** Logs an outage once, however the retries fail, and any other error when it changes. */
    private void logFailure(String why) {
        boolean isAbsence = Reasons.isAbsence(why);
        if (isAbsence ? isAway : why.equals(lastError)) {
            return;
        }
        isAway = true;
        lastError = isAbsence ? lastError : why;
        Address at = address;
        LOG.warn("no connection to node {} at {}: {}", name, at.withPort(at.port()), why);
    }

    private void dial() {
        timer = -1;

        client.ifPresent(netClient -> netClient
                .connect(address.port(), address.host())
                .onSuccess(this::opened)
                .onFailure(why -> lost(Reasons.of(why))));
    }

    private void opened(NetSocket socket) {
        Optional<String> refusal = NameCheck.shown(socket).flatMap(this::refusal);
        if (client.isEmpty() || refusal.isPresent()) {
            socket.close();
            refusal.ifPresent(why -> lost("it " + why));
            return;
        }
        Outgoing connection = new Outgoing((NetSocketInternal) socket, settings, meters, ownData, this);
        opened = Optional.of(connection);
        connection.open(name);
    }
}
