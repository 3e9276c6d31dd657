package io.windlass.server.config;

import io.windlass.edge.http.HttpSettings;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.MailCall.Security;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings of alert notifications by email and phone. */
final class NotifierConfig {
    private static final int PORT_MAX = 65_535;
    private static final Pattern URL = Pattern.compile("https?://\\S+");
    private static final String TWILIO = "https://api.twilio.com";

    private NotifierConfig() {}

    static NotifierSettings of(Settings settings, HttpSettings http) {
        return new NotifierSettings(
                Optional.of(relay(settings)).filter(relay -> !relay.host().isEmpty()),
                settings.text(Setting.SMTP_FROM),
                phone(settings),
                externalUrl(settings, http));
    }

    /** Empty if the node does not know an address that a browser could use. */
    private static String externalUrl(Settings settings, HttpSettings http) {
        String host = http.address().host();
        if (!settings.text(Setting.HTTP_URL).isEmpty()
                || http.address().port() == 0
                || List.of("0.0.0.0", "::").contains(host)) {
            return settings.text(Setting.HTTP_URL);
        }
        String scheme = settings.text(Setting.HTTP_TLS_CERTIFICATE).isEmpty() ? "http" : "https";
        return scheme + "://" + http.address().withPort(http.address().port());
    }

    private static MailCall.Relay relay(Settings settings) {
        int port = settings.number(Setting.SMTP_PORT, 1, PORT_MAX);
        String user = settings.text(Setting.SMTP_USER);
        Secret password = Secret.of(settings.text(Setting.SMTP_PASSWORD));
        if (user.isEmpty() != password.isEmpty()) {
            throw new SettingsException("smtp.user and smtp.password go together: set both");
        }
        String hello = settings.text(Setting.SMTP_HELLO);
        if (!hello.matches("[\\w.:\\[\\]-]{1,255}")) {
            throw new SettingsException("smtp.hello is " + hello + ": it has to be a host name");
        }
        Tls tls = tls(settings);
        boolean needsTls = !user.isEmpty() || !tls.authority().isEmpty();
        return new MailCall.Relay(
                settings.text(Setting.SMTP_HOST),
                port,
                security(settings.text(Setting.SMTP_TLS), port, needsTls),
                tls,
                hello,
                new MailCall.Login(user, password, Secret.NONE, ""));
    }

    private static Security security(String word, int port, boolean needsTls) {
        Security upgrade = needsTls ? Security.STARTTLS : Security.OPPORTUNISTIC;
        return switch (word) {
            case "auto" -> port == MailCall.IMPLICIT_TLS_PORT ? Security.IMPLICIT : upgrade;
            case "starttls" -> Security.STARTTLS;
            case "implicit" -> Security.IMPLICIT;
            case "none" -> Security.NONE;
            default ->
                throw new SettingsException("smtp.tls is " + word + ": it has to be auto, starttls, implicit or none");
        };
    }

    private static Tls tls(Settings settings) {
        String authority = settings.text(Setting.SMTP_AUTHORITY);
        if (!authority.isEmpty() && !Files.isReadable(Path.of(authority))) {
            throw new SettingsException("smtp.authority is " + authority + ": it cannot be read");
        }
        String verify = settings.text(Setting.SMTP_VERIFY);
        if (!verify.matches("true|false")) {
            throw new SettingsException("smtp.verify is " + verify + ": it has to be true or false");
        }
        return new Tls(
                new Secret("", authority), Secret.NONE, Secret.NONE, "", verify.equals("false"), Tls.USUAL.protocols());
    }

    private static NotifierSettings.Phone phone(Settings settings) {
        String url = settings.text(Setting.PHONE_URL);
        if (!url.isEmpty() && !URL.matcher(url).matches()) {
            throw new SettingsException("phone.url is " + url + ": it needs http or https");
        }
        String account = settings.text(Setting.PHONE_ACCOUNT);
        Secret token = Secret.of(settings.text(Setting.PHONE_TOKEN));
        String from = settings.text(Setting.PHONE_FROM);
        if (account.isEmpty()) {
            return new NotifierSettings.Phone(url, account, token, from);
        }
        if (!account.matches("AC\\p{Alnum}{1,64}") || token.isEmpty() || from.isEmpty()) {
            throw new SettingsException("phone.account has to be Twilio's account SID, which begins with AC, and needs"
                    + " phone.token and phone.from");
        }
        return new NotifierSettings.Phone(url.isEmpty() ? TWILIO : url, account, token, from);
    }
}
