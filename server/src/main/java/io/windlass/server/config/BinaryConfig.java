package io.windlass.server.config;

import io.windlass.edge.binary.BinarySettings;
import io.windlass.edge.binary.BinaryTimes;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.http.connection.HttpTimes;
import io.windlass.edge.listener.Address;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;

/**
 * The settings of the binary port; shared values come from the HTTP settings.
 *
 * @param settings its address and limits
 * @param isOn whether the node opens the port
 */
public record BinaryConfig(BinarySettings settings, boolean isOn) {
    private static final int CREDIT_MAX = 1 << 20;

    static BinaryConfig of(Settings settings, HttpSettings http) {
        HttpTimes times = http.times();
        // YAML reads a bare off as false.
        boolean isOn = !settings.text(Setting.BINARY_PORT).matches("off|false");
        return new BinaryConfig(
                new BinarySettings(
                        new Address(http.address().host(), isOn ? settings.number(Setting.BINARY_PORT, 0, 65_535) : 0),
                        http.tls(),
                        http.sizes().body(),
                        settings.number(Setting.BINARY_CREDIT, 1, CREDIT_MAX),
                        http.sizes().bounds(),
                        new BinaryTimes(times.header(), times.body(), times.idle())),
                isOn);
    }

    /** Writes its limits for {@code GET /v1/info}. */
    void limits(DocumentWriter out) {
        out.number("binary_payload_bytes", BinarySettings.PAYLOAD_BYTES_MAX);
        out.number("binary_items", BinarySettings.ITEMS_MAX);
        out.number("binary_credit", settings.credit());
        out.number("binary_hello_seconds", settings.times().hello().toSeconds());
        out.number("binary_frame_seconds", settings.times().frame().toSeconds());
        out.number("binary_idle_seconds", settings.times().idle().toSeconds());
    }
}
