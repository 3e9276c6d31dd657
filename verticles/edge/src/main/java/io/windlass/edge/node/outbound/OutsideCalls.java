package io.windlass.edge.node.outbound;

import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Dispatches a call by its kind.
 *
 * @param http sends calls to external services
 * @param node sends calls to this node's own endpoints
 * @param announcements makes the call that delivers an announcement
 */
public record OutsideCalls(HttpCalls http, NodeCalls node, Function<Announcement, NodeCall> announcements)
        implements Outside {
    @Override
    public void send(OutboundCall call, Consumer<CallResult> onResult) {
        switch (call) {
            case HttpCall request -> http.send(request, onResult);
            case MailCall mail -> http.send(mail, onResult);
            case Announcement announcement -> node.send(announcements.apply(announcement), onResult);
            case NodeCall own -> node.send(own, onResult);
        }
    }
}
