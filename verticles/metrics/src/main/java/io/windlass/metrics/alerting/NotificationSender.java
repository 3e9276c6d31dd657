package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.StartTLSOptions;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.webhook.StandardWebhooks;
import io.windlass.metrics.config.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Delivers messages by e-mail, webhook or phone. Thread-safe. */
final class NotificationSender {

    private static final int CONNECTIONS_MAX = 4;
    private static final int IDLE_SECONDS = 30;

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
            case WEBHOOK ->
                    outside.send(
                            StandardWebhooks.post(
                                    tenant,
                                    message.to(),
                                    message.secret().isEmpty()
                                            ? List.of()
                                            : List.of(message.secret()),
                                    message.id(),
                                    nowMillis / 1000,
                                    message.body()),
                            onResult);
            case PHONE -> phone(message, onResult);
            case EVENT -> outside.send(event(tenant, message), onResult);
        }
    }

    private static Announcement event(int tenant, Notification message) {
        Document data = document(Json.tree(message.body()));
        return new Announcement(tenant, message.id(), message.to(), data);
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
        outside.send(
                new HttpCall("POST", ways.phoneUrl(), headers, body, HttpCall.OF_SETTINGS),
                onResult);
    }
}
