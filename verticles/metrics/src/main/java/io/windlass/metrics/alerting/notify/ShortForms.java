package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.wire.Urls;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.kernel.webhook.StandardWebhooks;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The members of a receiver that Alertmanager does not have.
 *
 * @param email null for none, as the other ways
 */
record ShortForms(Email email, Webhook webhook, Phone phone, Receiver.Alertmanager alertmanager) {

    private static final int TARGETS_MAX = 20;
    private static final int URL_CHARS_MAX = 500;
    private static final Pattern ADDRESS = Pattern.compile("[^\\s@<>,;\"]{1,64}@[A-Za-z0-9.-]{1,200}");
    private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]{3,20}");

    /** Mail to all of these addresses. */
    record Email(List<String> to) {}

    /**
     * An address that messages are posted to.
     *
     * @param secret that signs them as Standard Webhooks has it; null for none
     */
    record Webhook(String url, String secret) {}

    /**
     * Numbers that are called one after another until the alerts end or are silenced.
     *
     * @param escalateMinutes between two numbers; null for five
     */
    record Phone(List<String> to, Integer escalateMinutes) {
        long pauseMillis() {
            return (escalateMinutes == null ? 5 : escalateMinutes) * 60_000L;
        }
    }

    static ShortForms read(JsonNode body) {
        ShortForms receiver = Json.read(Json.write(body), ShortForms.class);
        if (receiver.alertmanager != null && !isUrl(receiver.alertmanager.url())) {
            throw AlertingException.invalid("alertmanager.url must be an http or https URL");
        }
        if (receiver.email != null) {
            check("email.to", receiver.email.to(), ADDRESS);
        }
        if (receiver.phone != null) {
            check("phone.to", receiver.phone.to(), NUMBER);
            Integer minutes = receiver.phone.escalateMinutes();
            if (minutes != null && (minutes < 1 || minutes > 1_440)) {
                throw AlertingException.invalid("phone.escalate_minutes must be 1 to 1440");
            }
        }
        if (receiver.webhook != null && !isUrl(receiver.webhook.url())) {
            throw AlertingException.invalid("webhook.url must be an address with http or https");
        }
        boolean signs = receiver.webhook != null && receiver.webhook.secret() != null;
        if (signs && !StandardWebhooks.isSecret(receiver.webhook.secret())) {
            throw AlertingException.invalid("webhook.secret must be whsec_ and base64");
        }
        return receiver;
    }

    List<Integration> integrations() {
        List<Integration> all = new ArrayList<>();
        if (email != null) {
            email.to().stream()
                    .distinct()
                    .forEach(to -> all.add(new Integration("email/" + to, true, new PlainMail(to))));
        }
        if (webhook != null) {
            String secret = webhook.secret() == null ? "" : webhook.secret();
            all.add(new Integration("webhook", true, WebhookChannel.of(webhook.url(), secret)));
        }
        if (phone != null) {
            for (int i = 0; i < phone.to().size(); i++) {
                String to = phone.to().get(i);
                all.add(new Integration("phone/" + i + "/" + to, false, new PhoneChannel(to, i * phone.pauseMillis())));
            }
        }
        return all;
    }

    private static void check(String name, List<String> values, Pattern pattern) {
        boolean sound = values != null
                && !values.isEmpty()
                && values.size() <= TARGETS_MAX
                && values.stream()
                        .allMatch(one -> one != null && pattern.matcher(one).matches());
        if (!sound) {
            throw AlertingException.invalid(name + " must be a list of 1 to " + TARGETS_MAX + " valid recipients");
        }
    }

    private static boolean isUrl(String text) {
        if (text != null && Urls.hasMask(text)) {
            throw AlertingException.invalid(Urls.maskRefusal("url"));
        }
        if (text != null && text.endsWith(Secrets.MASK)) {
            throw AlertingException.invalid("url is masked: send the real one");
        }
        return text != null
                && text.length() <= URL_CHARS_MAX
                && HttpUrl.read(text).isPresent();
    }
}
