package io.windlass.edge.node.outbound;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import java.util.function.Consumer;

/**
 * Dispatches a call by its kind.
 *
 * @param http sends calls to external services
 * @param node sends calls to this node's own endpoints
 */
public record OutsideCalls(HttpCalls http, NodeCalls node) implements Outside {
    @Override
    public void send(OutboundCall call, Consumer<CallResult> onResult) {
        if (call instanceof HttpCall request) {
            http.send(request, onResult);
        } else {
            node.send((NodeCall) call, onResult);
        }
    }
}
