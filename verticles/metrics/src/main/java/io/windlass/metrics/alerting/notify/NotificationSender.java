package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.wire.Urls;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.config.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes single attempts at messages. Thread-safe; its callers are workers, which may read files.
 */
public record NotificationSender(Outside outside, NotifierSettings settings) {
    private static final int WORDS_CHARS_MAX = 300;

    /**
     * The outcome of an attempt.
     *
     * @param isRefused whether another attempt is pointless
     * @param retryAfterSeconds the pause that the other side has asked for, or 0
     */
    public record Sent(boolean isDelivered, boolean isRefused, String words, long retryAfterSeconds) {
        public static Sent failed(String words) {
            return new Sent(false, false, words, 0);
        }

        public static Sent of(CallResult result) {
            String words = result.trouble().isEmpty() ? result.words() : result.trouble();
            return new Sent(
                    result.isSuccess(),
                    result.isRefusal(),
                    result.isSuccess() ? "ok" : Texts.line(Urls.masked(words), WORDS_CHARS_MAX),
                    result.retryAfterSeconds());
        }
    }

    /**
     * Sends a message; the outcome comes once, on any thread.
     *
     * @param messages have the parts of its body
     * @param receiver as it is defined at this time, or null
     */
    public void send(
            int tenant,
            Notification message,
            Map<String, Notification> messages,
            Receiver receiver,
            long nowMillis,
            Consumer<Sent> onSent) {
        OutboundCall call;
        try {
            Notification whole = LongBodies.joined(message, messages);
            call = message.way() == Way.EVENT
                    ? new Announcement(tenant, whole.id(), whole.to(), document(Json.tree(whole.body())))
                    : channel(message, receiver).call(new Channel.Attempt(tenant, whole, settings, nowMillis));
        } catch (IOException missing) {
            onSent.accept(Sent.failed(missing.getMessage()));
            return;
        } catch (IllegalArgumentException unsendable) {
            onSent.accept(new Sent(false, true, unsendable.getMessage(), 0));
            return;
        }
        Way way = message.way();
        outside.send(call, result -> onSent.accept(outcome(way, result)));
    }

    private static Channel channel(Notification message, Receiver receiver) {
        if (message.integration() == null) {
            return switch (message.way()) {
                case EMAIL -> new PlainMail(List.of());
                case PHONE -> new PhoneChannel(List.of(), 0);
                default -> WebhookChannel.of(message.to(), message.secret());
            };
        }
        return Optional.ofNullable(receiver).stream()
                .flatMap(known -> known.integrations().stream())
                .filter(integration -> integration.key().equals(message.integration()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("its integration was removed"))
                .channel();
    }

    private static Sent outcome(Way way, CallResult result) {
        Map<String, Object> body = result.members().values();
        // The Web API of Slack refuses with the status 200.
        if (way == Way.SLACK && result.isSuccess() && Boolean.FALSE.equals(body.get("ok"))) {
            String error = Texts.line(String.valueOf(body.get("error")), WORDS_CHARS_MAX);
            boolean mayPass = error.matches("rate_?limited|internal_error|service_unavailable|request_timeout");
            return new Sent(false, !mayPass, error, result.retryAfterSeconds());
        }
        Sent sent = Sent.of(result);
        // PagerDuty, Telegram and Twilio say why they refuse. Twilio's text may name the node's account.
        Object reason =
                way == Way.PAGERDUTY ? body.get("errors") : way == Way.TELEGRAM ? body.get("description") : null;
        if (way == Way.PHONE && body.get("code") instanceof Long code) {
            reason = "error " + code;
        }
        if (sent.isDelivered() || reason == null) {
            return sent;
        }
        String words = Texts.line(sent.words() + ": " + reason, WORDS_CHARS_MAX);
        return new Sent(false, sent.isRefused(), words, sent.retryAfterSeconds());
    }

    private static Document document(JsonNode object) {
        return out -> object.properties().forEach(one -> {
            JsonNode value = one.getValue();
            if (value.isObject()) {
                out.object(one.getKey(), document(value));
            } else {
                out.text(one.getKey(), value.asText());
            }
        });
    }
}
