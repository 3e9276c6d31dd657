package io.windlass.server.systems;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.Sealing;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the secret that signs tokens fresh, and sealed with the first key of {@code secrets.keys} once every node has
 * proved that it has the same. All other secrets follow the key of this one. Any thread.
 */
public final class TokenSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(TokenSecrets.class);
    private static final int FORMAT = 6;
    private static final long PAUSE_MILLIS = 1_000;
    private static final Future<Answer> NOTHING_DUE = Future.succeededFuture(Answer.done());

    final Sealing sealing;

    private final OutboundWiring out;
    private final KeysFeature feature;
    private final Optional<PeerNetwork> peers;
    private final IntSupplier incarnation;
    private volatile List<String> awaited = List.of();

    /** Answers the other nodes from now on. */
    public TokenSecrets(
            OutboundWiring out,
            Sealing sealing,
            Optional<PeerNetwork> peers,
            IntSupplier incarnation,
            MeterRegistry registry) {
        this.out = out;
        this.feature = Features.find(out.features(), KeysFeature.class);
        this.sealing = sealing;
        this.peers = peers;
        this.incarnation = incarnation;
        Gauge.builder("windlass.secrets.locked", sealing::lockedCount)
                .description(
                        "Kinds of stored secrets, for each tenant, whose last use has failed for lack of their key")
                .register(registry);
        peers.ifPresent(network -> network.calls(PeerLink.SEALING)
                .serve((node, request, onAnswer) ->
                        onAnswer.accept(sealing.firstKey().getBytes(UTF_8))));
    }

    /** Renews the secret now, if that is due, and later whenever this node {@code isLeading}. Never fails. */
    public Future<?> start(BooleanSupplier isLeading) {
        return renew(false).andThen(done -> repeat(isLeading));
    }

    private void repeat(BooleanSupplier isLeading) {
        out.vertx()
                .setTimer(
                        PAUSE_MILLIS,
                        timer -> (isLeading.getAsBoolean() ? renew(false) : NOTHING_DUE)
                                .onComplete(done -> repeat(isLeading)));
    }

    /** Nodes of the previous release know one secret only. */
    boolean isCopied(KeyRing ring) {
        return out.service().writes(FORMAT) && ring.incarnation() != incarnation.getAsInt();
    }

    /** Does what is due. A cluster without a secret gets one only if it {@code isNeeded}, or to agree on a key. */
    Future<Answer> renew(boolean isNeeded) {
        if (!out.service().writes(FORMAT)) {
            return isNeeded ? run(feature, Optional.of(feature.settingTokenSecret())) : NOTHING_DUE;
        }
        KeyRing ring = Objects.requireNonNullElse(out.service().shared(KeyRing.class), KeyRing.EMPTY);
        return key(Sealing.keyOf(ring.secret()))
                .compose(keyId -> isNeeded || !ring.secret().isEmpty() || !keyId.isEmpty()
                        ? run(
                                feature,
                                feature.renewingTokenSecret(
                                        ring, sealing, keyId, incarnation.getAsInt(), System.currentTimeMillis()))
                        : NOTHING_DUE)
                .otherwise(locked -> new Unavailable(Unavailable.Reason.STARTING, locked.getMessage()));
    }

    /** The key that is to seal: this node's first one if it is that of all others, or else the one {@code inUse}. */
    private Future<String> key(String inUse) {
        if (sealing.firstKey().equals(inUse)) {
            return Future.succeededFuture(inUse);
        }
        List<Future<List<String>>> answers = peers.map(PeerNetwork::others).orElse(List.of()).stream()
                .map(this::ask)
                .toList();
        return Future.all(answers).map(all -> {
            List<String> others =
                    answers.stream().flatMap(one -> one.result().stream()).toList();
            if (others.isEmpty()) {
                LOG.warn("all nodes seal with {} from now on, in place of {}", named(sealing.firstKey()), named(inUse));
            } else if (!others.equals(awaited)) {
                LOG.warn(
                        "the cluster still seals with {}: secrets.keys begins with {} here, and the nodes {} differ or"
                                + " are down",
                        named(inUse),
                        named(sealing.firstKey()),
                        others);
            }
            awaited = others;
            return others.isEmpty() ? sealing.firstKey() : inUse;
        });
    }

    private static String named(String keyId) {
        return keyId.isEmpty() ? "no key" : "the key " + keyId;
    }

    /** Completes with the name of {@code node} unless it has the same first key. */
    private Future<List<String>> ask(String node) {
        Promise<Optional<byte[]>> answer = ((VertxInternal) out.vertx()).promise();
        peers.orElseThrow()
                .calls(PeerLink.SEALING)
                .call(node, List.of(), Duration.ofMillis(PAUSE_MILLIS), answer::complete);
        return answer.future()
                .map(id -> id.filter(bytes -> new String(bytes, UTF_8).equals(sealing.firstKey()))
                                .isPresent()
                        ? List.of()
                        : List.of(node));
    }

    private <S> Future<Answer> run(Feature<S> keys, Optional<Plan<S>> plan) {
        return plan.isEmpty()
                ? NOTHING_DUE
                : Future.future(done -> out.service().run(keys, plan.get(), reply -> done.complete(reply.answer())));
    }
}
