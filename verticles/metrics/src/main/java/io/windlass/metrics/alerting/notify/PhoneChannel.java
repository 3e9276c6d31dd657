package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.metrics.alerting.notify.Notification.Way;
import io.windlass.metrics.config.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls a number, by Twilio or by a provider that takes JSON. */
record PhoneChannel(String number, long delayMillis) implements Channel {
    private static final int SPOKEN_MAX = 3;

    /** Three of them stay within Twilio's 4,000 characters of TwiML, even if all are escaped. */
    private static final int SUMMARY_CHARS_MAX = 250;

    @Override
    public Way way() {
        return Way.PHONE;
    }

    @Override
    public List<Draft> drafts(AlertGroup group) {
        int count = group.alerts().size();
        StringBuilder text = new StringBuilder(count == 1 ? "Alert." : count + " alerts.");
        for (GroupedAlert alert : group.alerts().subList(0, Math.min(count, SPOKEN_MAX))) {
            String name = alert.labels().getOrDefault("alertname", "");
            String said = alert.annotations().getOrDefault("summary", name);
            text.append(' ').append(Texts.line(said, SUMMARY_CHARS_MAX)).append('.');
        }
        if (group.alerts().stream().anyMatch(alert -> alert.annotations().containsKey(GroupedAlert.WARNING))) {
            text.append(" The calling node may be cut off from its targets.");
        }
        return Draft.one(number, text.toString());
    }

    @Override
    public OutboundCall call(Attempt attempt) throws IOException {
        NotifierSettings.Phone phone = attempt.settings().phone();
        Notification message = attempt.message();
        if (phone.url().isEmpty()) {
            throw new IOException("phone.url is not set");
        }
        if (!phone.account().isEmpty()) {
            return twilio(phone, message);
        }
        Map<String, String> headers = new HashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put("Idempotency-Key", message.id());
        if (!phone.token().isEmpty()) {
            headers.put("Authorization", "Bearer " + phone.token().text());
        }
        String body = Json.write(Map.of("to", message.to(), "from", phone.from(), "text", message.body()));
        return new HttpCall("POST", phone.url(), headers, body, HttpCall.OF_SETTINGS);
    }

    private static HttpCall twilio(NotifierSettings.Phone phone, Notification message) {
        String said = message.body()
                .replaceAll("[\\p{Cntrl}\\p{Cs}\\x{FFFE}\\x{FFFF}]", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        String twiml = "<Response><Say loop=\"2\">" + said + "</Say></Response>";
        String to = message.to().startsWith("+") ? message.to() : "+" + message.to();
        String form = "To=" + encoded(to) + "&From=" + encoded(phone.from()) + "&Twiml=" + encoded(twiml);
        String url = phone.url().replaceFirst("/+$", "") + "/2010-04-01/Accounts/" + phone.account() + "/Calls.json";
        HttpOptions.Login login = new HttpOptions.Basic(Secret.of(phone.account()), phone.token());
        Map<String, String> headers = Map.of("Content-Type", "application/x-www-form-urlencoded");
        return new HttpCall("POST", url, headers, form, HttpCall.OF_SETTINGS)
                .with(new HttpOptions(Optional.of(login), List.of(), HttpOptions.Tls.USUAL, false));
    }

    /** The request for the status of the call that {@code begun} has made at Twilio. */
    static HttpCall status(HttpCall begun, String sid) {
        String url = begun.url().replace("/Calls.json", "/Calls/" + encoded(sid) + ".json");
        return new HttpCall("GET", url, Map.of(), "", begun.tenant(), begun.options());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
