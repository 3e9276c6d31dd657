package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import java.io.IOException;
import java.util.List;

/** One configured way to another service. Immutable. */
interface Channel {

    /**
     * A rendered message.
     *
     * @param to shown in tests, so it has no secret
     */
    record Draft(String to, String subject, String body) {
        static List<Draft> one(String to, String body) {
            return List.of(new Draft(to, "", body));
        }
    }

    /** An attempt at a message. */
    record Attempt(int tenant, Notification message, NotifierSettings settings, long nowMillis) {
        String read(Secret secret) throws IOException {
            return settings.files().read(tenant, secret);
        }
    }

    Way way();

    /** Renders a group, which has at least one alert. */
    List<Draft> drafts(AlertGroup group);

    /**
     * The request of an attempt. It may read files.
     *
     * @throws IOException if a setting or a file is missing
     * @throws IllegalArgumentException if the message can never be sent
     */
    OutboundCall call(Attempt attempt) throws IOException;
}
