package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.kernel.effect.MailCall.Security;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NotifierConfigTest {
    private static NotifierSettings of(String settings) {
        List<String> arguments = Stream.of(settings.split(" ", -1))
                .flatMap(one -> Stream.of("--set", one))
                .toList();
        Settings read = new SettingsReader().arguments(arguments).settings();
        return NotifierConfig.of(
                read,
                HttpConfig.of(read, MemoryBudget.of(read, Systems.ALL, 4L << 30))
                        .settings());
    }

    private static Security security(String settings) {
        return of("smtp.host=relay " + settings).relay().orElseThrow().security();
    }

    @Test
    void aLoginRequiresTlsAndPort465BeginsWithIt() {
        assertEquals(Security.OPPORTUNISTIC, security("smtp.port=25"));
        assertEquals(Security.STARTTLS, security("smtp.user=a smtp.password=b"));
        assertEquals(Security.IMPLICIT, security("smtp.port=465"));
        assertEquals(Security.IMPLICIT, security("smtp.port=2465 smtp.tls=implicit"));
    }

    @Test
    void anAccountCallsTwilio() {
        assertEquals(
                "https://api.twilio.com",
                of("phone.account=AC1 phone.token=t phone.from=+1555").phone().url());
    }

    @Test
    void linksBeginWithTheAddressOfTheNode() {
        assertEquals("http://127.0.0.1:9093", of("http.port=9093").externalUrl());
        assertEquals("https://node.example", of("http.url=https://node.example").externalUrl());
    }

    @Test
    void settingsThatCanNeverWorkAreRefused() {
        for (String setting : List.of(
                "smtp.user=a", "smtp.tls=yes", "smtp.verify=no", "smtp.authority=/nowhere", "phone.account=AC1")) {
            assertThrows(SettingsException.class, () -> of(setting), setting);
        }
    }
}
