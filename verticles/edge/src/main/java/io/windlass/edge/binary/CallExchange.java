package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.windlass.edge.access.Caller;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.edge.request.Abandonable;
import io.windlass.edge.request.EndpointCall;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One call and its answer. Used on one event loop. */
final class CallExchange {
    private final OneAnswer<CallReply> answer;

    private final BooleanSupplier hasLeft;

    CallExchange(Consumer<CallReply> onReply, BooleanSupplier hasLeft) {
        this.hasLeft = hasLeft;
        this.answer = new OneAnswer<>(InternalErrors.BINARY, () -> CallAnswers.of(Problem.FAILED), onReply);
    }

    void serve(EndpointCall<?> endpoint, Caller caller, ByteBuf body, int bodyBytesMax) {
        answer.attempt(() -> Gate.refuse(caller, endpoint.permission())
                .or(endpoint::refusal)
                .or(() -> tooLarge(body, bodyBytesMax))
                .or(() -> serve(endpoint, caller, body))
                .map(CallAnswers::of)
                .ifPresent(answer));
    }

    private Optional<Problem> serve(EndpointCall<?> endpoint, Caller caller, ByteBuf body) {
        byte[] object = ByteBufUtil.getBytes(body);
        return endpoint.serve(
                caller,
                Abandonable.watched(endpoint.reader().readAll(caller.principal(), object), hasLeft),
                reply -> answer.attempt(() -> answer.accept(CallAnswers.of(reply))));
    }

    private static Optional<Problem> tooLarge(ByteBuf body, int bytesMax) {
        return body.readableBytes() > bytesMax ? Optional.of(Problem.ofLargeBody(bytesMax)) : Optional.empty();
    }
}
