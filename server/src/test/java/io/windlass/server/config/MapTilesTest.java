package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MapTilesTest {
    @Test
    void tilesAreOffUnlessTheSettingNamesOneOrigin() {
        assertEquals(Optional.empty(), MapTiles.of(new Settings(Map.of())));
        assertEquals(
                Optional.of("https://tiles.example:8443"),
                of("https://tiles.example:8443/a/{z}/{y}/{x}.png?key=k-1").map(MapTiles::origin));
    }

    @Test
    void anAddressThatWouldChangeThePolicyOrNeverWorkIsRefused() {
        for (String wrong : List.of(
                "https://*.example/{z}/{x}/{y}",
                "https://a.example; script-src */{z}/{x}/{y}",
                "https://{s}.example/{z}/{x}/{y}",
                "https://a.example/{z}/{x}/{y}/{style}",
                "https://a.example/{z}/{x}",
                "/{z}/{x}/{y}")) {
            assertThrows(SettingsException.class, () -> of(wrong), wrong);
        }
    }

    private static Optional<MapTiles> of(String template) {
        return MapTiles.of(new Settings(Map.of(Setting.CONSOLE_TILES, template)));
    }
}
