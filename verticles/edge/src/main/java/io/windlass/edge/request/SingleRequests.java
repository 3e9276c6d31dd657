package io.windlass.edge.request;

import io.vertx.core.Vertx;
import io.windlass.edge.access.Caller;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.KeyClaims;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Packs the requests that one turn of an event loop reads for an endpoint into a batch for each principal.
 * Used on that loop.
 */
public final class SingleRequests<S> {

    private final EndpointCall<S> item;
    private final Verb.Batch<S> verb;
    private final Map<Principal, TurnBatch> open = new HashMap<>();
    private Optional<TurnBatch> last = Optional.empty();
    private int expected = 1;

    private SingleRequests(EndpointCall<S> item, Verb.Batch<S> verb) {
        this.item = item;
        this.verb = verb;
    }

    /** Empty unless a batch of the feature names {@code endpoint} among its {@link Verb.Batch#singles}. */
    public static <S> Optional<SingleRequests<S>> of(Feature<S> feature, Endpoint<S> endpoint, Service service) {
        for (Endpoint<S> other : feature.endpoints()) {
            if (other.verb() instanceof Verb.Batch<S> batch && batch.singles().contains(endpoint.number())) {
                return Optional.of(new SingleRequests<>(EndpointCall.of(feature, batch.item(), service), batch));
            }
        }
        return Optional.empty();
    }

    /**
     * Takes a plain, valid and allowed request; false for any other.
     *
     * @param key its {@code Idempotency-Key}
     * @param claim of that key, if it has to go with the command
     * @param onReply must not throw
     */
    public boolean offer(
            Caller caller, byte[] body, Optional<String> key, Optional<KeyClaim> claim, Consumer<Reply> onReply) {
        return item.service().knows(item.feature()) && batchOf(caller).offer(body, key, claim, onReply);
    }

    /** Most requests of a turn have one principal, whose hash is slow. */
    private TurnBatch batchOf(Caller caller) {
        if (last.isEmpty() || !last.get().principal.equals(caller.principal())) {
            last = Optional.of(open.computeIfAbsent(caller.principal(), any -> new TurnBatch(caller)));
        }
        return last.get();
    }

    /** Whether a request was not executed and has to be served alone, where it can wait or be routed again. */
    public static boolean isHandedBack(Reply reply) {
        return reply.awaitsSplit()
                || SharedTable.STALE.equals(reply.answer())
                || Unavailable.IN_FLIGHT.equals(reply.answer());
    }

    /** The requests of one principal. */
    private final class TurnBatch {

        private final Principal principal;
        private final ItemPacker<S> packer;
        private final boolean readsAll;
        private final List<Consumer<Reply>> receivers = new ArrayList<>(expected);

        TurnBatch(Caller caller) {
            principal = caller.principal();
            BatchContext context = BatchContext.of(caller, List.of(), item.permission());
            packer = ItemPacker.of(item.service(), verb, item.reader(), context, expected)
                    .orElseThrow();
            packer.outcomes().keepAnswers();
            readsAll = caller.principal().may(item.permission().rules().system(), Endpoint.Scope.READ, "");
            Vertx.currentContext().runOnContext(afterInput -> send());
        }

        boolean offer(byte[] body, Optional<String> key, Optional<KeyClaim> claim, Consumer<Reply> onReply) {
            Optional<KeyClaims> claims = packer.packed().claims();
            if ((claim.isPresent() && claims.isEmpty()) || !packer.scanWhole(body, key)) {
                return false;
            }
            claim.ifPresent(one -> claims.orElseThrow().set(receivers.size(), one));
            boolean mayRead = readsAll || item.permission().mayRead(packer.current());
            return receivers.add(mayRead ? onReply : reply -> onReply.accept(WithoutReadFields.of(reply)));
        }

        void send() {
            open.remove(principal);
            last = Optional.empty();
            if (!receivers.isEmpty()) {
                expected = receivers.size();
                item.service().callEach(item.feature(), packer.packed(), this::reply);
            }
        }

        private void reply(int index) {
            receivers.get(index).accept(Reply.ofItem(packer.outcomes(), index));
        }
    }
}
