package io.windlass.edge.http.handler;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;

/** Copies the body of a response, and delays its end. Used on the connection's event loop. */
final class HeldResponse implements InvocationHandler {
    private final HttpServerResponse response;
    private final Function<Buffer, Future<?>> beforeEnd;
    private final Buffer body = Buffer.buffer();
    private boolean hasEnded;

    private HeldResponse(HttpServerResponse response, Function<Buffer, Future<?>> beforeEnd) {
        this.response = response;
        this.beforeEnd = beforeEnd;
    }

    /** A view of {@code response} that ends once {@code beforeEnd} is done with the body, or its start. */
    static HttpServerResponse of(HttpServerResponse response, Function<Buffer, Future<?>> beforeEnd) {
        return (HttpServerResponse) Proxy.newProxyInstance(
                HttpServerResponse.class.getClassLoader(),
                new Class<?>[] {HttpServerResponse.class},
                new HeldResponse(response, beforeEnd));
    }

    @Override
    public Object invoke(Object view, Method method, Object[] arguments) throws Throwable {
        if (arguments != null && arguments[0] instanceof Buffer piece) {
            body.appendBuffer(piece, 0, Math.min(piece.length(), KeptAnswer.BODY_BYTES_MAX + 1 - body.length()));
        }
        if (method.getName().equals("ended")) {
            return hasEnded || response.ended();
        }
        if (method.getName().equals("end")) {
            hasEnded = true;
            Buffer last = arguments == null ? Buffer.buffer() : (Buffer) arguments[0];
            return beforeEnd.apply(body).transform(done -> response.end(last));
        }
        if (method.getName().equals("write") && response.closed()) {
            return Future.succeededFuture();
        }
        try {
            Object result = method.invoke(response, arguments);
            return result instanceof HttpServerResponse ? view : result;
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
