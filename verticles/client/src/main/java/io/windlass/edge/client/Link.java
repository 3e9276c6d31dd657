package io.windlass.edge.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.collection.LongObjectHashMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.binary.CallReply;
import io.windlass.edge.binary.ClientSide;
import io.windlass.edge.binary.HelloReply;
import io.windlass.edge.binary.Moved;
import io.windlass.edge.binary.PackedFrame;
import io.windlass.edge.binary.PackedReplies;
import io.windlass.edge.binary.ResolveReply.Handle;
import java.util.List;
import java.util.Optional;

/** One established connection, with its flow-control credit and its requests in flight. */
final class Link implements ClientSide.Receiver {
    /**
     * The watchdog's period. A node that is silent for four periods is presumed paused or
     * partitioned.
     */
    private static final long PERIOD_MILLIS = 250;

    private static final int SILENT_PERIODS_MAX = 4;

    private final NetSocketInternal socket;
    private final SocketAddress node;
    private final Owner owner;
    private final ClientSide side = new ClientSide(this);
    private final LongObjectHashMap<ReplyHandler> replies = new LongObjectHashMap<>();
    private final Promise<Link> greeting = Promise.promise();
    private String closeReason = "the connection was closed";
    private long correlation;
    private long credit;
    private int itemsMax;
    private int silentPeriods;
    private boolean hasAnswered;
    private boolean isRetired;
    private boolean isClosed;

    /** Receives the events of a link. */
    interface Owner {
        /** The node has granted more credit. */
        void onRoom();

        /** The node is draining the link: it answers requests in flight, but wants no new ones. */
        void onAway(Link link);

        /** The node has reported the partition leaders. */
        void onMoved(Link link, Moved leaders);

        /** The link has closed, and all its requests in flight have been notified. */
        void onClosed(Link link, String why);
    }

    private Link(NetSocketInternal socket, SocketAddress node, Owner owner) {
        this.socket = socket;
        this.node = node;
        this.owner = owner;
    }

    /**
     * Connects and performs the handshake; fails with {@link ClientException.Kind#NOT_CONNECTED}.
     */
    static Future<Link> open(Vertx vertx, NetClient client, SocketAddress node, ClientOptions options, Owner owner) {
        return client.connect(node)
                .compose(socket -> new Link((NetSocketInternal) socket, node, owner).greet(vertx, options))
                .recover(why -> Future.failedFuture(notConnected(node, why)));
    }

    /** The address of the node. */
    SocketAddress node() {
        return node;
    }

    /** The remaining credit, in items. */
    int room() {
        return (int) Math.min(Integer.MAX_VALUE, credit);
    }

    /** The maximum number of items in a frame. */
    int itemsMax() {
        return itemsMax;
    }

    /** Whether the node has answered any request since the handshake. */
    boolean hasAnswered() {
        return hasAnswered;
    }

    /** Sends commands. The caller must have checked the credit. */
    void commands(PackedFrame frame, ReplyHandler reply) {
        credit -= frame.count();
        socket.writeMessage(side.commands(awaited(reply), frame));
    }

    /** Sends a call. The caller must have checked the credit. */
    void call(int endpoint, ByteBuf body, ReplyHandler reply) {
        credit--;
        ByteBuf frame = alloc().buffer();
        side.call(frame, awaited(reply), endpoint, body);
        socket.writeMessage(frame);
    }

    /** Requests handles. The caller must have checked the credit. */
    void resolve(ClientSide.Named kind, List<String> names, ReplyHandler reply) {
        credit--;
        ByteBuf frame = alloc().buffer();
        side.resolve(frame, awaited(reply), kind, names);
        socket.writeMessage(frame);
    }

    void close() {
        socket.close();
    }

    /** Closes the link once all requests in flight are answered. No more may be sent. */
    void retire() {
        isRetired = true;
        closeIfDone();
    }

    private void closeIfDone() {
        if (isRetired && replies.isEmpty()) {
            socket.close();
        }
    }

    @Override
    public void greeted(HelloReply terms) {
        credit = terms.credit();
        itemsMax = terms.itemsMax();
        greeting.tryComplete(this);
    }

    @Override
    public void called(long number, CallReply reply) {
        answered(number).ifPresent(waiting -> waiting.called(reply));
    }

    @Override
    public void transferred(long number, PackedReplies results) {
        answered(number).ifPresent(waiting -> waiting.transferred(results));
    }

    @Override
    public void resolved(long number, List<Handle> handles) {
        answered(number).ifPresent(waiting -> waiting.resolved(handles));
    }

    @Override
    public void credited(long more) {
        credit += more;
        owner.onRoom();
    }

    @Override
    public void goingAway(long millis) {
        owner.onAway(this);
    }

    @Override
    public void moved(Moved leaders) {
        owner.onMoved(this, leaders);
    }

    @Override
    public void refused(String why) {
        closeReason = "the node refused the connection: " + why;
        socket.close();
    }

    @Override
    public void broken(String why, ClientSide.LastWord word) {
        closeReason = "the node sent an invalid frame: " + why;
        ByteBuf frame = alloc().buffer();
        word.write(frame);
        socket.writeMessage(frame).onComplete(written -> socket.close());
    }

    private Future<Link> greet(Vertx vertx, ClientOptions options) {
        socket.messageHandler(this::read);
        socket.closeHandler(closed -> closed());
        socket.exceptionHandler(why -> closeReason = "the connection broke: " + why.getMessage());
        ByteBuf hello = alloc().buffer();
        side.hello(hello, options.key(), options.agent());
        socket.writeMessage(hello);
        long patience = Math.max(1, options.patience().toMillis());
        long timer = vertx.setTimer(patience, late -> refused("the handshake timed out"));
        return greeting.future().onComplete(done -> vertx.cancelTimer(timer));
    }

    /**
     * Closes the link if the node falls silent, since a dead connection can stay open for a long
     * time.
     */
    Link watched(Vertx vertx) {
        vertx.setTimer(PERIOD_MILLIS, timer -> {
            silentPeriods = replies.isEmpty() ? 0 : silentPeriods + 1;
            if (silentPeriods > SILENT_PERIODS_MAX) {
                closeReason = "the node fell silent";
                socket.close();
            } else if (!isClosed) {
                watched(vertx);
            }
        });
        return this;
    }

    private void read(Object message) {
        silentPeriods = 0;
        ByteBuf chunk = (ByteBuf) message;
        try {
            side.feed(chunk);
        } finally {
            chunk.release();
        }
    }

    private void closed() {
        isClosed = true;
        side.end();
        credit = 0;
        ReplyHandler[] lost = replies.values().toArray(new ReplyHandler[0]);
        replies.clear();
        for (ReplyHandler reply : lost) {
            reply.lost(closeReason);
        }
        if (!greeting.tryFail(closeReason)) {
            owner.onClosed(this, closeReason);
        }
    }

    private long awaited(ReplyHandler reply) {
        correlation++;
        replies.put(correlation, reply);
        return correlation;
    }

    private Optional<ReplyHandler> answered(long number) {
        hasAnswered = true;
        Optional<ReplyHandler> reply = Optional.ofNullable(replies.remove(number));
        closeIfDone();
        return reply;
    }

    private ByteBufAllocator alloc() {
        return socket.channelHandlerContext().alloc();
    }

    private static ClientException notConnected(SocketAddress node, Throwable why) {
        return new ClientException(ClientException.Kind.NOT_CONNECTED, node + ": " + why.getMessage());
    }
}
