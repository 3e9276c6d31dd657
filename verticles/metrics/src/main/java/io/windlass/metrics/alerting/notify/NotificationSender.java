package io.windlass.metrics.alerting.notify;

import io.vertx.core.Future;
import io.windlass.base.wire.Urls;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.alerting.notify.Notification.Way;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes single attempts at messages. Thread-safe; its callers are workers, which may read files.
 */
public record NotificationSender(Outside outside, NotifierSettings settings) {
    private static final int WORDS_CHARS_MAX = 300;
    private static final int POLLS_MAX = 90;
    private static final Executor NEXT_POLL = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

    /**
     * The outcome of an attempt.
     *
     * @param isRefused whether the same request would fail again right away
     * @param retryAfterSeconds the pause that the other side has asked for, or 0
     * @param isUnsure whether it may have arrived although it has failed
     * @param missed the recipients who lack a mail that others have got
     */
    public record Sent(
            boolean isDelivered,
            boolean isRefused,
            String words,
            long retryAfterSeconds,
            boolean isUnsure,
            List<String> missed) {
        public static final Sent DELIVERED = new Sent(true, false, "ok", 0);

        Sent(boolean isDelivered, boolean isRefused, String words, long retryAfterSeconds) {
            this(isDelivered, isRefused, words, retryAfterSeconds, false, List.of());
        }

        public static Sent failed(String words) {
            return new Sent(false, false, words, 0);
        }

        public static Sent of(CallResult result) {
            String words = result.trouble().isEmpty() ? result.words() : result.trouble();
            return new Sent(
                    result.isSuccess(),
                    result.isRefusal(),
                    result.isSuccess() ? "ok" : Texts.line(Urls.masked(words), WORDS_CHARS_MAX),
                    result.retryAfterSeconds(),
                    // A connection or a mail that was refused has certainly brought nothing.
                    result.status() == CallResult.NONE && !words.contains("refuse"),
                    List.of());
        }

        private Sent missing(Stream<?> recipients) {
            return new Sent(
                    false,
                    isRefused,
                    words,
                    retryAfterSeconds,
                    false,
                    recipients.map(Object::toString).toList());
        }
    }

    /**
     * Renders a group and sends its messages. The outcome comes once, on any thread; it is that of a failed one, if
     * any.
     *
     * @param recipients selects among those of a mail
     */
    public void send(
            int tenant,
            Integration integration,
            AlertGroup group,
            Predicate<String> recipients,
            Consumer<Sent> onSent) {
        Future<Sent> all = Future.succeededFuture(Sent.DELIVERED);
        try {
            for (Notification message : integration.notifications(group)) {
                OutboundCall call =
                        integration.channel().call(new Channel.Attempt(tenant, message, settings, group.now()));
                Future<Sent> next =
                        send(integration.way(), call instanceof MailCall mail ? mail.only(recipients) : call);
                all = all.compose(one -> next.map(other -> one.isDelivered()
                                || (!other.isDelivered() && other.missed().isEmpty())
                        ? other
                        : one));
            }
        } catch (IOException missing) {
            all = Future.succeededFuture(Sent.failed(missing.getMessage()));
        } catch (RuntimeException unsendable) {
            all = Future.failedFuture(unsendable);
        }
        all.otherwise(unsendable -> new Sent(false, true, unsendable.getMessage(), 0))
                .onSuccess(onSent::accept);
    }

    private Future<Sent> send(Way way, OutboundCall call) {
        if (call instanceof MailCall mail && mail.to().isEmpty()) {
            return Future.succeededFuture(Sent.DELIVERED);
        }
        boolean isTwilio = way == Way.PHONE && !settings.phone().account().isEmpty();
        return answer(call)
                .compose(result -> isTwilio
                                && result.isSuccess()
                                && result.members().values().get("sid") instanceof String sid
                        ? pickUp(PhoneChannel.status((HttpCall) call, sid), POLLS_MAX)
                        : Future.succeededFuture(outcome(way, result)));
    }

    private Future<CallResult> answer(OutboundCall call) {
        return Future.future(promise -> outside.send(call, promise::complete));
    }

    /** Asks Twilio for the status of a call until somebody has answered it, or it has ended. */
    private Future<Sent> pickUp(HttpCall question, int polls) {
        return answer(question).compose(result -> {
            String status = result.isSuccess()
                    ? String.valueOf(result.members().values().get("status"))
                    : result.words();
            if (status.matches("in-progress|completed")) {
                return Future.succeededFuture(Sent.DELIVERED);
            }
            if (polls == 0 || status.matches("busy|no-answer|failed|canceled")) {
                return Future.succeededFuture(
                        new Sent(false, true, Texts.line("the call was not answered: " + status, WORDS_CHARS_MAX), 0));
            }
            return Future.<Void>future(pause -> NEXT_POLL.execute(pause::complete))
                    .compose(over -> pickUp(question, polls - 1));
        });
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
        if (way == Way.EMAIL && body.get(MailCall.MISSED) instanceof List<?> missed) {
            return sent.missing(missed.stream());
        }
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
}
