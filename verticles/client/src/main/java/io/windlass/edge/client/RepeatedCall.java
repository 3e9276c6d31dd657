package io.windlass.edge.client;

import io.netty.buffer.Unpooled;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.windlass.edge.binary.CallReply;
import java.util.Set;

/** A call with an id. It is sent again until it has an outcome, or its deadline passes. */
final class RepeatedCall extends Task {
    private static final int PENDING = 202;
    private static final int RATE_LIMITED = 429;
    private static final int UNAVAILABLE = 503;
    private static final int UNKNOWN = 504;
    private static final int STORAGE_FULL = 507;

    private final Dispatch dispatch;
    private final int endpoint;
    private final byte[] body;
    private final Promise<CallAnswer> promise = Promise.promise();
    private int attempts;
    private boolean mayBeDone;

    RepeatedCall(Dispatch dispatch, int endpoint, Buffer body) {
        this.dispatch = dispatch;
        this.endpoint = endpoint;
        this.body = body.getBytes();
    }

    Promise<CallAnswer> promise() {
        return promise;
    }

    @Override
    void send(Link link) {
        link.call(endpoint, Unpooled.wrappedBuffer(body), this);
    }

    @Override
    public void called(CallReply reply) {
        int status = reply.status();
        mayBeDone |= status == PENDING || status == UNKNOWN;
        if (Set.of(PENDING, RATE_LIMITED, UNAVAILABLE, UNKNOWN).contains(status)
                || (mayBeDone && status == STORAGE_FULL)) {
            dispatch.later(this, ++attempts);
        } else if (dispatch.settle(this)) {
            promise.tryComplete(CallAnswer.of(reply));
        }
    }

    @Override
    public void lost(String why) {
        mayBeDone = true;
        dispatch.again(this);
    }

    @Override
    void fail(ClientException why) {
        promise.tryFail(why);
    }
}
