package io.windlass.server.config;

import io.windlass.metrics.alerting.NotifierSettings;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.regex.Pattern;

/** The settings of alert notifications by email and phone. */
final class NotifierConfig {
    private static final int PORT_MAX = 65_535;
    private static final Pattern URL = Pattern.compile("https?://\\S+");

    private NotifierConfig() {}

    static NotifierSettings of(Settings settings) {
        String phone = settings.text(Setting.PHONE_URL);
        if (!phone.isEmpty() && !URL.matcher(phone).matches()) {
            throw new SettingsException("phone.url is " + phone + ": it needs http or https");
        }
        return new NotifierSettings(
                settings.text(Setting.SMTP_HOST),
                settings.number(Setting.SMTP_PORT, 1, PORT_MAX),
                settings.text(Setting.SMTP_FROM),
                phone,
                settings.text(Setting.PHONE_TOKEN),
                settings.text(Setting.PHONE_FROM));
    }
}
