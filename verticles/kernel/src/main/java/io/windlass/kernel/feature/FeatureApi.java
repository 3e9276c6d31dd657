package io.windlass.kernel.feature;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.Optional;

/**
 * The side of a {@link Feature} that clients see, on every port.
 *
 * @param <S> the state of one partition
 */
public interface FeatureApi<S> {
    /** Its name, lower case. */
    String name();

    /** Its endpoints, in the order they are documented. */
    List<Endpoint<S>> endpoints();

    /** The rules by which grants and end users reach its endpoints, pages and protocols. */
    default AccessRules access() {
        return AccessRules.of(name());
    }

    /**
     * Its part of an end user's data, as {@code UserRoutes} writes routes: each GET is a part of the export, and the
     * others erase.
     */
    default List<String> userRoutes() {
        return List.of();
    }

    /** The names of the events that it sends to webhooks, which clients cannot announce. */
    default List<String> webhookEvents() {
        return List.of();
    }

    /** Descriptions of the request and answer members whose types carry none. */
    default Glossary glossary() {
        return Glossary.EMPTY;
    }

    /** Its HTTP resources other than JSON endpoints. */
    default List<Page<S>> pages() {
        return List.of();
    }

    /** The commands that the binary port accepts in packed form. */
    default List<PackedKind<S>> packed() {
        return List.of();
    }

    /** Its commands for the port of the Redis protocol. */
    default List<RespCommand<S>> respCommands() {
        return List.of();
    }

    /** The planner of transactions for those commands. One feature at most has one. */
    default Optional<RespBatch.Planner<S>> respPlanner() {
        return Optional.empty();
    }

    /** Its broker for the port of the Kafka protocol; one feature at most has one. */
    default Optional<Broker<S>> broker(SharedTable.Source tables) {
        return Optional.empty();
    }

    /** Its parts that lookups hold, and of which each node has its own, such as a memory pool. */
    default List<Object> nodeParts() {
        return List.of();
    }

    /** All its refusal reasons, in order of precedence: edges document their codes. */
    default List<? extends Rejection> rejections() {
        return List.of();
    }

    /** The codes of its own {@link Malformed} answers, for example {@code amount-scale}. */
    default List<String> malformedCodes() {
        return List.of();
    }
}
