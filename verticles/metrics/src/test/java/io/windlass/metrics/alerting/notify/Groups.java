package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.NotificationSender.Sent;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Groups of alerts, and their way through a receiver without a log. */
final class Groups {
    static final long START = 1_600_000_000_120L;
    static final NotifierSettings NO_PROVIDERS =
            new NotifierSettings(Optional.empty(), "", new NotifierSettings.Phone("", "", Secret.NONE, ""), "");

    private Groups() {}

    static GroupedAlert alert(String host, String summary, boolean isFiring) {
        return new GroupedAlert(
                Map.of("alertname", "Down", "instance", host, "job", "node"),
                Map.of("summary", summary),
                isFiring,
                START,
                START + 60_000,
                "http://node.example/graph?a=1&b=2",
                "0");
    }

    static AlertGroup of(List<GroupedAlert> alerts) {
        return new AlertGroup(
                "ops",
                "key",
                "{}:{alertname=\"Down\"}",
                Map.of("alertname", "Down"),
                alerts,
                "1",
                "http://node.example",
                START + 90_000);
    }

    static AlertGroup of(int hosts, String summary, boolean isFiring) {
        return of(IntStream.range(0, hosts)
                .mapToObj(i -> alert("h" + i, summary, isFiring))
                .toList());
    }

    /** The first receiver of an alertmanager.yml. */
    static Receiver configured(String yaml, Map<String, String> templates) {
        Section file = Section.of(Json.tree(yaml));
        Map<String, Receiver> all = new Receivers(templates).read(file);
        file.refuseUnsupported();
        return all.values().iterator().next();
    }

    static Receiver receiver(String yaml) {
        return new Receivers(Map.of()).parse(yaml);
    }

    /** Sends what {@code receiver} makes of {@code group}, as tenant 2. */
    static List<Sent> send(Receiver receiver, AlertGroup group, Outside outside, NotifierSettings settings) {
        List<Sent> outcomes = new ArrayList<>();
        for (Integration integration : receiver.integrations()) {
            if (integration.sendsResolved() || group.isFiring()) {
                CompletableFuture<Sent> sent = new CompletableFuture<>();
                new NotificationSender(outside, settings).send(2, integration, group, to -> true, sent::complete);
                outcomes.add(sent.join());
            }
        }
        return outcomes;
    }
}
