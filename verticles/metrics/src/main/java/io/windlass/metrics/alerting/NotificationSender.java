package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.StartTLSOptions;
import io.windlass.base.wire.Hmac;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpCall.Reach;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.effect.Outside;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Delivers messages by e-mail, webhook or phone. Thread-safe. */
final class NotificationSender {

    private static final int CONNECTIONS_MAX = 4;
    private static final int IDLE_SECONDS = 30;
    private static final String SECRET = "whsec_";

    private final Outside outside;
    private final NotifierSettings ways;
    private final MailClient mail;

    NotificationSender(Vertx vertx, Outside outside, NotifierSettings ways) {
        this.outside = outside;
        this.ways = ways;
        MailConfig config =
                new MailConfig()
                        .setHostname(ways.smtpHost())
                        .setPort(ways.smtpPort())
                        .setStarttls(StartTLSOptions.OPTIONAL)
                        .setMaxPoolSize(CONNECTIONS_MAX)
                        .setIdleTimeout(IDLE_SECONDS);
        this.mail = ways.smtpHost().isEmpty() ? null : MailClient.create(vertx, config);
    }

    /** Sends a message; the result comes once, on any thread. */
    void send(int tenant, Notification message, long nowMillis, Consumer<CallResult> onResult) {
        switch (message.way()) {
            case EMAIL -> mail(message, onResult);
            case WEBHOOK -> outside.send(webhook(message, nowMillis / 1000), onResult);
            case PHONE -> phone(message, onResult);
            case EVENT -> outside.send(event(tenant, message), onResult);
        }
    }

    private static NodeCall event(int tenant, Notification message) {
        Document data = document(Json.tree(message.body()));
        return NodeCall.announce(tenant, message.id(), message.to(), data);
    }

    private static Document document(JsonNode object) {
        return out ->
                object.properties()
                        .forEach(
                                one -> {
                                    JsonNode value = one.getValue();
                                    if (value.isObject()) {
                                        out.object(one.getKey(), document(value));
                                    } else {
                                        out.text(one.getKey(), value.asText());
                                    }
                                });
    }

    private void mail(Notification message, Consumer<CallResult> onResult) {
        if (mail == null) {
            onResult.accept(CallResult.failed("smtp.host is not set"));
            return;
        }
        MailMessage letter =
                new MailMessage()
                        .setFrom(ways.smtpFrom())
                        .setTo(message.to())
                        .setSubject(message.subject())
                        .setText(message.body())
                        .setFixedHeaders(false)
                        .addHeader("X-Message-Id", message.id());
        mail.sendMail(letter)
                .onSuccess(sent -> onResult.accept(CallResult.of(200, JsonMembers.NONE)))
                .onFailure(trouble -> onResult.accept(CallResult.failed(trouble.toString())));
    }

    /** A post with the headers of Standard Webhooks. */
    private static HttpCall webhook(Notification message, long seconds) {
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put("webhook-id", message.id());
        headers.put("webhook-timestamp", Long.toString(seconds));
        if (!message.secret().isEmpty()) {
            String signed = message.id() + "." + seconds + "." + message.body();
            headers.put("webhook-signature", signature(message.secret(), signed));
        }
        return new HttpCall("POST", message.to(), headers, message.body(), Reach.PUBLIC);
    }

    private static String signature(String secret, String signed) {
        byte[] key = Base64.getDecoder().decode(secret.substring(SECRET.length()));
        return "v1," + Base64.getEncoder().encodeToString(Hmac.of(key, signed));
    }

    /** Whether a secret can sign: {@code whsec_} and base64. */
    static boolean isSecret(String text) {
        try {
            return text.startsWith(SECRET)
                    && Base64.getDecoder().decode(text.substring(SECRET.length())).length > 0;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private void phone(Notification message, Consumer<CallResult> onResult) {
        if (ways.phoneUrl().isEmpty()) {
            onResult.accept(CallResult.failed("phone.url is not set"));
            return;
        }
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put("Idempotency-Key", message.id());
        if (!ways.phoneToken().isEmpty()) {
            headers.put("Authorization", "Bearer " + ways.phoneToken());
        }
        String body =
                Json.write(
                        Map.of(
                                "to",
                                message.to(),
                                "from",
                                ways.phoneFrom(),
                                "text",
                                message.body()));
        outside.send(new HttpCall("POST", ways.phoneUrl(), headers, body, Reach.ANY), onResult);
    }
}
