package io.windlass.server.systems;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.webhooks.Subscribers;
import io.windlass.features.webhooks.WebhooksFeature;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.EventSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Announces the business events of one partition of the wallet to the webhooks of format 3, which have no
 * cursor. While there is none, the log is not read. Used on the partition's loop.
 */
final class WebhookSink implements EventSink {
    static final int NUMBER = 3;

    /** The announcements in flight, which count against the node's admission control. */
    private static final int WINDOW = 256;

    /**
     * A sink without a position begins this long before the partition's newest event. That covers a
     * crash right after the first subscription, and keeps history from a webhook for {@code *} that
     * is older than these events.
     */
    static final long FIRST_LOOK_BACK_NANOS = 60_000_000_000L;

    private final NodeService service;
    private final WebhooksFeature webhooks;
    private final WalletFeature wallet;
    private final Outside outside;
    private final int index;
    private volatile boolean isIdle;

    /** {@code index} is that of the partition in its group. */
    WebhookSink(NodeService service, WebhooksFeature webhooks, WalletFeature wallet, Outside outside, int partition) {
        this.service = service;
        this.webhooks = webhooks;
        this.wallet = wallet;
        this.outside = outside;
        this.index = Lineage.index(partition);
    }

    @Override
    public int number() {
        return NUMBER;
    }

    @Override
    public boolean takesBusinessEvents() {
        return true;
    }

    @Override
    public boolean isIdle() {
        return isIdle;
    }

    @Override
    public void reached(int partition, long noted, LongConsumer onKnown) {
        Subscribers subscribers = new Subscribers(WalletFeature.BUSINESS_EVENTS);
        Runnable again =
                () -> Vertx.currentContext().owner().setTimer(100, timer -> reached(partition, noted, onKnown));
        subscribers.ask(service, webhooks, reply -> {
            if (!reply.isAccepted()) {
                again.run();
            } else if (subscribers.isEmpty()) {
                isIdle = true;
                onKnown.accept(noted);
            } else {
                begin(
                        wallet,
                        subscribers.sinceNanos(),
                        noted,
                        sequence -> {
                            isIdle = false;
                            onKnown.accept(sequence);
                        },
                        again);
            }
        });
    }

    /** Finds the last event that is older than every subscription, or has been announced. */
    private <S> void begin(Feature<S> feature, long sinceNanos, long noted, LongConsumer onKnown, Runnable onFailure) {
        Plan<S> plan = partitions -> Plan.find(Route.at(index), new FindStart<S>(sinceNanos, noted))
                .map(found -> {
                    onKnown.accept(found.orElse(noted));
                    return Plan.OK;
                });
        service.run(feature, plan, reply -> {
            if (!reply.isAccepted()) {
                onFailure.run();
            }
        });
    }

    @Override
    public void take(List<Told> notices, Consumer<Boolean> onDone) {
        Subscribers subscribers = new Subscribers(WalletFeature.BUSINESS_EVENTS);
        subscribers.ask(service, webhooks, reply -> {
            if (!reply.isAccepted()) {
                onDone.accept(false);
                return;
            }
            isIdle = subscribers.isEmpty();
            send(announcements(notices, subscribers), 0, onDone);
        });
    }

    private static List<Announcement> announcements(List<Told> notices, Subscribers subscribers) {
        List<Announcement> all = new ArrayList<>();
        int row = 0;
        for (int i = 0; i < notices.size(); i++) {
            Told told = notices.get(i);
            row = i > 0 && notices.get(i - 1).moment().equals(told.moment()) ? row + 1 : 0;
            if (subscribers.want(told.notice().tenant(), told.type())) {
                String id = Subscribers.copyId(told.moment(), row);
                all.add(new Announcement(
                        told.notice().tenant(), id, told.type(), told.notice().data()));
            }
        }
        return all;
    }

    /** A refusal is final, so it does not hold back the events behind it. */
    private void send(List<Announcement> all, int from, Consumer<Boolean> onDone) {
        if (from >= all.size()) {
            onDone.accept(true);
            return;
        }
        List<Future<Boolean>> sent = new ArrayList<>();
        for (Announcement announcement : all.subList(from, Math.min(all.size(), from + WINDOW))) {
            Promise<Boolean> taken = Promise.promise();
            outside.send(announcement, result -> taken.complete(result.isSuccess() || result.isRefusal()));
            sent.add(taken.future());
        }
        Future.join(sent).onComplete(done -> {
            if (sent.stream().allMatch(Future::result)) {
                send(all, from + WINDOW, onDone);
            } else {
                onDone.accept(false);
            }
        });
    }

    @Override
    public void stop() {
        // It holds nothing.
    }
}
